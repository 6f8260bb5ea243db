package io.davit.repository;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A chunk that gets its location when its block is full. */
final class Placed {

    private volatile @Nullable Location location;

    Placed() {}

    Placed(Location location) {
        this.location = location;
    }

    void at(Location found) {
        location = found;
    }

    Location location() {
        return Objects.requireNonNull(location, "its block was not written yet");
    }
}
