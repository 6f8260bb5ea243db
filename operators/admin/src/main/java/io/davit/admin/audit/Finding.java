package io.davit.admin.audit;

import org.jspecify.annotations.Nullable;

/**
 * A violation found by a check.
 *
 * @param object the offending object, or null for a cluster-wide finding
 * @param command a command that fixes or investigates it; uppercase words are placeholders
 */
record Finding(@Nullable ClusterObject object, String message, String command) {

    static Finding ofCluster(String message, String command) {
        return new Finding(null, message, command);
    }

    String displayMessage() {
        return object == null ? message : object.displayName() + ": " + message;
    }
}
