package io.davit.test.ships;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** Remembers who left. */
@Component
public class Harbour {

    private final List<String> departed = new CopyOnWriteArrayList<>();

    void recordDeparture(String ship) {
        departed.add(ship);
    }

    List<String> recordDeparture() {
        return departed;
    }
}
