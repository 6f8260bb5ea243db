package com.example.versions;

import java.util.List;
import io.davit.operator.ListKeys;
import java.net.URI;
import com.example.cronjob.CronJob;
import io.fabric8.generator.annotation.Default;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Version;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.PositiveOrZero;

@Group("batch.example.com")
@Version(value = "v2", storage = false)
@Kind("CronJob")
public class CronJobV2 extends CustomResource<CronJobV2.Spec, CronJob.Status> implements Namespaced {

    public record Schedule(
            @Default("*") @Pattern(regexp = "\\S+") String minute,
            @Default("*") @Pattern(regexp = "\\S+") String hour,
            @Default("*") @Pattern(regexp = "\\S+") String dayOfMonth,
            @Default("*") @Pattern(regexp = "\\S+") String month,
            @Default("*") @Pattern(regexp = "\\S+") String dayOfWeek) {

        static Schedule parse(String expression) {
            var at = expression.strip().split("\\s+");
            if (at.length != 5) throw new IllegalArgumentException("a schedule has five fields");
            return new Schedule(at[0], at[1], at[2], at[3], at[4]);
        }

        @Override
        public String toString() {
            return String.join(" ", minute, hour, dayOfMonth, month, dayOfWeek);
        }
    }

    public record Contact(String team, URI address) {}

    public record Spec(
            @NotNull Schedule schedule,
            @NotNull JobTemplateSpec jobTemplate,
            @Default("Allow") CronJob.Concurrency concurrencyPolicy,
            @Default("false") boolean suspend,
            @Default("3600") @Min(10) long maxDelaySeconds,
            @Default("3") @PositiveOrZero int successfulJobsHistoryLimit,
            @Default("1") @PositiveOrZero int failedJobsHistoryLimit,
            String description,
            @ListKeys("team") List<Contact> contacts) {}
}
