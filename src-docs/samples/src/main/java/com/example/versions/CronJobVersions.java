package com.example.versions;

import static java.util.Objects.requireNonNullElse;

import com.example.cronjob.CronJob;
import com.example.versions.CronJobV2.Schedule;
import io.davit.operator.Conversion;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

@Component
class CronJobVersions implements Conversion<CronJob, CronJobV2> {

    @Override
    public CronJobV2 fromStored(CronJob stored) {
        var spec = stored.getSpec();
        var at = Arrays.copyOf(spec.schedule().split(" ", 5), 5);
        var v2 = new CronJobV2();
        v2.setStatus(stored.getStatus());
        v2.setSpec(new CronJobV2.Spec(
                new Schedule(at[0], at[1], at[2], at[3], at[4]),
                spec.jobTemplate(), spec.concurrencyPolicy(), spec.suspend(), spec.startingDeadlineSeconds(),
                spec.successfulJobsHistoryLimit(), spec.failedJobsHistoryLimit()));
        return v2;
    }

    @Override
    public CronJob toStored(CronJobV2 other) {
        var spec = other.getSpec();
        var at = spec.schedule();
        var v1 = new CronJob();
        v1.setStatus(other.getStatus());
        v1.setSpec(new CronJob.Spec(
                Stream.of(at.minute(), at.hour(), at.dayOfMonth(), at.month(), at.dayOfWeek())
                        .map(part -> requireNonNullElse(part, "*")).collect(Collectors.joining(" ")),
                spec.jobTemplate(), spec.concurrencyPolicy(), spec.suspend(), spec.startingDeadlineSeconds(),
                spec.successfulJobsHistoryLimit(), spec.failedJobsHistoryLimit()));
        return v1;
    }
}
