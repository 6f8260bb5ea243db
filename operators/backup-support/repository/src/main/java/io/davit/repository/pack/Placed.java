package io.davit.repository.pack;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A chunk whose location is assigned when its block is full. */
public final class Placed {

    private volatile @Nullable Location location;

    Placed() {}

    public Placed(Location location) {
        this.location = location;
    }

    void at(Location found) {
        location = found;
    }

    public Location location() {
        return Objects.requireNonNull(location, "its block has not been written yet");
    }
}
