package io.davit.controllers.workloads.cronjobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class CronJobControllerTest {

    private static final PatchContext MERGE_PATCH = PatchContext.of(PatchType.JSON_MERGE);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** 2026-01-01 is a Thursday. */
    private final OperatorClock clock =
            new OperatorClock(Clock.fixed(Instant.parse("2026-01-01T12:00:40Z"), ZoneOffset.UTC));

    private final String cronJobName = "cron-" + UUID.randomUUID();
    private RunningDavit davit;
    private KubernetesClient client;

    @SuppressWarnings("NullAway.Init") // Each test calls start first.
    private ControlPlane controller;

    @BeforeEach
    void connect(RunningDavit running) {
        davit = running;
        client = running.client();
    }

    @AfterEach
    void stop() {
        controller.close();
        cronJob().delete();
    }

    private Resource<CronJob> cronJob() {
        return client.batch().v1().cronjobs().inNamespace("default").withName(cronJobName);
    }

    private void start(String spec, String lastScheduleTime) {
        client.resource("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: %s, namespace: default}
                spec: {%s, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}
                """.formatted(cronJobName, spec)).create();
        cronJob()
                .subresource("status")
                .patch(MERGE_PATCH, "{\"status\":{\"lastScheduleTime\":\"" + lastScheduleTime + "\"}}");
        controller = ControlPlane.start(davit.config("admin"), List.of(new CronJobController()), clock);
        await().atMost(TIMEOUT).until(controller::isIdle);
    }

    private List<String> scheduledTimes() {
        return client.batch().v1().jobs().inNamespace("default").list().getItems().stream()
                .map(Job::getMetadata)
                .filter(job -> job.getName().startsWith(cronJobName))
                .map(job -> job.getAnnotations().get("batch.kubernetes.io/cronjob-scheduled-timestamp"))
                .toList();
    }

    private void awaitJobs(String... times) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(scheduledTimes()).containsExactly(times));
        await().atMost(TIMEOUT).until(controller::isIdle);
    }

    private void awaitEvent(String reason) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(client.v1()
                                .events()
                                .inNamespace("default")
                                .list()
                                .getItems())
                        .filteredOn(event -> event.getInvolvedObject().getName().equals(cronJobName))
                        .extracting(Event::getReason)
                        .contains(reason));
    }

    @Test
    void startsOnlyTheLatestMissedRunInItsTimeZone() {
        start("schedule: '0 4 * * */2', timeZone: EST", "2025-12-01T00:00:00Z");

        awaitJobs("2026-01-01T04:00:00-05:00");
        assertThat(cronJob().get().getStatus().getLastScheduleTime()).isEqualTo("2026-01-01T09:00:00Z");
    }

    @Test
    void appliesChangedScheduleOnlyToFutureRuns() {
        start("schedule: '0 7 * * *', timeZone: UTC", "2026-01-01T07:00:00Z");
        // The Event shows that the controller has observed the first edit.
        cronJob().patch(MERGE_PATCH, "{\"spec\":{\"schedule\":\"0 0 30 2 *\"}}");
        awaitEvent("InvalidSchedule");
        cronJob().patch(MERGE_PATCH, "{\"spec\":{\"schedule\":\"0 9 * * *\"}}");
        client.resource("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: later, namespace: default}
                spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}}
                """).create();
        Resource<CronJob> later =
                client.batch().v1().cronjobs().inNamespace("default").withName("later");
        later.subresource("status")
                .patch(
                        MERGE_PATCH,
                        "{\"status\":{\"active\":[{\"namespace\":\"default\",\"name\":\"gone\",\"uid\":\"1\"}]}}");
        // Watch events arrive in order: once the later CronJob is reconciled, so is the edit.
        await().atMost(TIMEOUT)
                .until(() -> (later.get().getStatus() == null
                                || later.get().getStatus().getActive().isEmpty())
                        && controller.isIdle());
        assertThat(scheduledTimes()).isEmpty();

        clock.advance(Duration.ofHours(21));

        awaitJobs("2026-01-02T09:00:00Z");
    }

    @Test
    void startsOneJobPerMinuteForSubMinuteInterval() {
        start("schedule: '@every 0.25m', timeZone: UTC", "2026-01-01T12:00:15Z");
        awaitJobs("2026-01-01T12:00:30Z");

        clock.advance(Duration.ofSeconds(10));
        await().atMost(TIMEOUT).until(controller::isIdle);
        clock.advance(Duration.ofSeconds(10));

        awaitJobs("2026-01-01T12:00:30Z", "2026-01-01T12:01:00Z");
        assertThat(cronJob().get().getStatus().getActive()).hasSize(2);
    }

    @Test
    void skipsRunWhileJobIsActiveWithForbidPolicy() {
        start("schedule: '@hourly', timeZone: UTC, concurrencyPolicy: Forbid", "2026-01-01T11:00:00Z");
        awaitJobs("2026-01-01T12:00:00Z");

        clock.advance(Duration.ofHours(1));

        awaitEvent("JobAlreadyActive");
        awaitJobs("2026-01-01T12:00:00Z");
    }

    @Test
    void deletesActiveJobWithReplacePolicy() {
        start(
                "schedule: '@hourly', timeZone: UTC, concurrencyPolicy: Replace, startingDeadlineSeconds: 9223372036854775807",
                "2026-01-01T11:00:00Z");
        awaitJobs("2026-01-01T12:00:00Z");

        clock.advance(Duration.ofHours(1));

        awaitJobs("2026-01-01T13:00:00Z");
    }

    @Test
    void skipsARunPastItsStartingDeadline() {
        start("schedule: '@hourly', timeZone: UTC, startingDeadlineSeconds: 30", "2026-01-01T11:00:00Z");
        assertThat(scheduledTimes()).isEmpty();

        clock.advance(Duration.ofSeconds(3570));

        awaitJobs("2026-01-01T13:00:00Z");
    }
}
