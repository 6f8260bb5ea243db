package io.davit.test;

import java.util.ArrayList;
import java.util.List;

/**
 * The objects that a test class has applied. Failure messages show their state, and those that it created are deleted
 * afterwards.
 */
final class AppliedObjects {

    private final List<ObjectRef> all = new ArrayList<>();
    private final List<ObjectRef> made = new ArrayList<>();

    synchronized void add(ObjectRef object, boolean existed) {
        if (!all.contains(object)) {
            all.add(object);
        }
        if (!existed && !made.contains(object)) {
            made.add(object);
        }
    }

    /** Returns all objects, oldest first. */
    synchronized List<ObjectRef> all() {
        return List.copyOf(all);
    }

    /** Returns the objects that did not exist before, newest first. */
    synchronized List<ObjectRef> made() {
        return List.copyOf(made).reversed();
    }
}
