package io.davit.model.internal;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;

/** What a restore must know about the annotation in which an operator records a resource's finished tasks. */
public final class FinishedTasksAnnotation {
    /** Follows the operator's name. */
    public static final String SUFFIX = "/finished-tasks";

    /** The field of the value that is true if a task's result is in the resource's status. */
    public static final String NEEDS_STATUS_FIELD = "needsStatus";

    private FinishedTasksAnnotation() {}

    /** Returns whether an annotation asks for the status of its resource to be restored. */
    public static boolean needsStatus(String key, String value) {
        try {
            return key.endsWith(SUFFIX)
                    && Json.parse(value).path(NEEDS_STATUS_FIELD).asBoolean(false);
        } catch (ApiException e) {
            return false;
        }
    }
}
