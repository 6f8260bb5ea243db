package io.davit.test;

import java.util.ArrayList;
import java.util.List;

/** What a test class has applied: its failures tell how these objects are, and those that it made are its to remove. */
final class AppliedObjects {

    private final List<Place> all = new ArrayList<>();
    private final List<Place> made = new ArrayList<>();

    synchronized void add(Place object, boolean existed) {
        if (!all.contains(object)) {
            all.add(object);
        }
        if (!existed && !made.contains(object)) {
            made.add(object);
        }
    }

    /** The oldest first. */
    synchronized List<Place> all() {
        return List.copyOf(all);
    }

    /** Those that did not exist before, the newest first. */
    synchronized List<Place> made() {
        return List.copyOf(made).reversed();
    }
}
