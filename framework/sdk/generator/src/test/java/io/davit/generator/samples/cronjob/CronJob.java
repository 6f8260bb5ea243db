package io.davit.generator.samples.cronjob;

import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.PositiveOrZero;
import java.time.Instant;
import java.util.List;

@Group("batch.example.com")
@Version("v1")
public class CronJob extends CustomResource<CronJob.Spec, CronJob.Status> implements Namespaced {

    public enum Concurrency {
        Allow,
        Forbid,
        Replace
    }

    public record Spec(
            @NotNull String schedule,
            @NotNull JobTemplateSpec jobTemplate,
            @Default("Allow") Concurrency concurrencyPolicy,
            @Default("false") boolean suspend,
            @Default("3600") @PositiveOrZero long startingDeadlineSeconds,
            @Default("3") @PositiveOrZero int successfulJobsHistoryLimit,
            @Default("1") @PositiveOrZero int failedJobsHistoryLimit) {}

    public record Status(List<String> active, Instant lastScheduleTime) {}
}
