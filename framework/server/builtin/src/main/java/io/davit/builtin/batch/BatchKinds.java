package io.davit.builtin.batch;

import io.davit.builtin.kind.BuiltInKind;
import java.util.List;

/** Declares Job and CronJob. */
public final class BatchKinds {

    private BatchKinds() {}

    public static List<BuiltInKind> all() {
        return List.of(
                BuiltInKind.of("batch/v1", "CronJob", "cronjobs")
                        .namespaced()
                        .shortNames("cj")
                        .categories("all")
                        .subresource("status")
                        .columns(JobColumns::forCronJobs)
                        .withStrategy(new CronJobStrategy()),
                BuiltInKind.of("batch/v1", "Job", "jobs")
                        .namespaced()
                        .categories("all")
                        .subresource("status")
                        .selectableFields("status.successful:status.succeeded=0")
                        .columns(JobColumns::forJobs)
                        .withStrategy(new JobStrategy()));
    }
}
