package io.davit.generator.samples.versions;

import io.davit.generator.samples.cronjob.CronJob;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;

@Group("batch.example.com")
@Version(value = "v2", storage = false)
@Kind("CronJob")
public class CronJobV2 extends CustomResource<CronJobV2.Spec, CronJob.Status> implements Namespaced {

    public record Schedule(String minute, String hour, String dayOfMonth, String month, String dayOfWeek) {}

    public record Spec(
            Schedule schedule,
            JobTemplateSpec jobTemplate,
            CronJob.Concurrency concurrencyPolicy,
            boolean suspend,
            long startingDeadlineSeconds,
            int successfulJobsHistoryLimit,
            int failedJobsHistoryLimit) {}
}
