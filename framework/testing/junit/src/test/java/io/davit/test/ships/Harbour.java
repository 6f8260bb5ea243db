package io.davit.test.ships;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** Records departures. */
@Component
public class Harbour {

    private final List<String> departedShips = new CopyOnWriteArrayList<>();

    void recordDeparture(String ship) {
        departedShips.add(ship);
    }

    List<String> departedShips() {
        return departedShips;
    }
}
