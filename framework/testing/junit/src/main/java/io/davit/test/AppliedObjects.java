package io.davit.test;

import java.util.ArrayList;
import java.util.List;

/**
 * The objects that a test class has applied. Failure messages show their state, and those that it created are deleted
 * afterwards.
 */
final class AppliedObjects {

    private final List<ObjectRef> all = new ArrayList<>();
    private final List<ObjectRef> created = new ArrayList<>();

    synchronized void add(ObjectRef object, boolean existed) {
        if (!all.contains(object)) {
            all.add(object);
        }
        if (!existed && !created.contains(object)) {
            created.add(object);
        }
    }

    /** Returns all objects, oldest first. */
    synchronized List<ObjectRef> all() {
        return List.copyOf(all);
    }

    /** Returns the objects that did not exist before, newest first. */
    synchronized List<ObjectRef> created() {
        return List.copyOf(created).reversed();
    }
}
