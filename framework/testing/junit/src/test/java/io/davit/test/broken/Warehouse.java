package io.davit.test.broken;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** A fake external system that records shipments and reservations. */
@Component
class Warehouse {

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<String> reserved = new CopyOnWriteArrayList<>();
    private int parcels;

    synchronized String send(String item) {
        parcels++;
        sent.add(item);
        return item + " is sent";
    }

    void reserve(String item) {
        if (!reserved.contains(item)) {
            reserved.add(item);
        }
    }

    void release(String item) {
        reserved.remove(item);
    }
}
