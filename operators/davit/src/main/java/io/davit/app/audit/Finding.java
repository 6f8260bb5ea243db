package io.davit.app.audit;

import org.jspecify.annotations.Nullable;

/**
 * Something that breaks a point of the checklist.
 *
 * @param object null where the cluster as a whole lacks something
 * @param command what fixes it, or shows where to begin; words in capitals are for the user to fill in
 */
record Finding(@Nullable Item object, String message, String command) {

    static Finding ofCluster(String message, String command) {
        return new Finding(null, message, command);
    }

    String text() {
        return object == null ? message : object.title() + ": " + message;
    }
}
