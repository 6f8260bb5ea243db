package io.davit.diagnosis.tree;

import java.util.List;
import java.util.stream.Stream;

/** An object with those that belong to it. */
public sealed interface ObjectTree {

    /** Why an object is below another one. */
    enum Relation {
        /** It is owned, or is a volume of a workload. */
        DEPENDENT,
        /** The operator reads it, and waits while it is missing. */
        REQUIRED,
        /** The operator reads it if it exists. */
        OPTIONAL
    }

    Relation relation();

    /** @param events oldest first */
    record Found(LiveObject object, Relation relation, List<LiveObject> events, List<ObjectTree> children)
            implements ObjectTree {

        /** Returns this object and those below it, in the order of the tree. */
        public Stream<Found> withDescendants() {
            return Stream.concat(
                    Stream.of(this),
                    children.stream()
                            .flatMap(child -> child instanceof Found found ? found.withDescendants() : Stream.empty()));
        }
    }

    /** The API server has confirmed that the object does not exist. */
    record Missing(String name, Relation relation) implements ObjectTree {}

    /** The object could not be read, so it may exist, in any state. */
    record Unknown(String name, Relation relation, String cause) implements ObjectTree {}
}
