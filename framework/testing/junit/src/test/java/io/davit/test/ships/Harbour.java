package io.davit.test.ships;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** Remembers who left. */
@Component
public class Harbour {

    private final List<String> left = new CopyOnWriteArrayList<>();

    void left(String ship) {
        left.add(ship);
    }

    List<String> left() {
        return left;
    }
}
