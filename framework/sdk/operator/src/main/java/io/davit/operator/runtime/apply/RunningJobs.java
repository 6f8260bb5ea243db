package io.davit.operator.runtime.apply;

import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.HasMetadata;

/** Keeps a change from interrupting a Job with {@code once = true}, such as a migration. */
public final class RunningJobs {
    public static final String REASON = "JobRunning";

    private RunningJobs() {}

    /** @throws Waiting if the object is a Job that has not ended */
    public static void awaitEnd(HasMetadata object) {
        if (ObjectData.isUnfinishedJob(object)) {
            throw new Waiting(
                    REASON,
                    "the change waits until %s has ended; to stop the Job, run kubectl delete job %s -n %s --cascade=foreground"
                            .formatted(
                                    Kind.describe(object),
                                    object.getMetadata().getName(),
                                    object.getMetadata().getNamespace()));
        }
    }
}
