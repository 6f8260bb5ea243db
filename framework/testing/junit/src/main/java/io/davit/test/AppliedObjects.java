package io.davit.test;

import java.util.ArrayList;
import java.util.List;

/**
 * The objects that a test class has applied. Failure messages show their state, and those that it created are deleted
 * afterwards.
 */
final class AppliedObjects {

    private final List<ObjectRef> appliedRefs = new ArrayList<>();
    private final List<ObjectRef> createdRefs = new ArrayList<>();

    synchronized void add(ObjectRef object, boolean existed) {
        if (!appliedRefs.contains(object)) {
            appliedRefs.add(object);
        }
        if (!existed && !createdRefs.contains(object)) {
            createdRefs.add(object);
        }
    }

    /** Returns all objects, oldest first. */
    synchronized List<ObjectRef> allOldestFirst() {
        return List.copyOf(appliedRefs);
    }

    /** Returns the objects that did not exist before, newest first. */
    synchronized List<ObjectRef> createdNewestFirst() {
        return List.copyOf(createdRefs).reversed();
    }
}
