package io.davit.model.internal;

/** What a restore must know about the annotation in which an operator records a resource's finished tasks. */
public final class FinishedTasksAnnotation {
    /** Follows the operator's name. */
    public static final String SUFFIX = "/finished-tasks";

    /** The field of the value that is true if a task's result is in the resource's status. */
    public static final String NEEDS_STATUS_FIELD = "needsStatus";

    private FinishedTasksAnnotation() {}
}
