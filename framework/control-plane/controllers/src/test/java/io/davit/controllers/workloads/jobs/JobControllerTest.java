package io.davit.controllers.workloads.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.controllers.workloads.WorkloadFixture;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class JobControllerTest {

    private WorkloadFixture cluster;

    @BeforeEach
    void createNamespace(RunningDavit davit) {
        cluster = new WorkloadFixture(davit);
    }

    @AfterEach
    void stopControllers() {
        cluster.close();
    }

    private static final String INDEX_FAILURE_COUNT_ANNOTATION = "batch.kubernetes.io/job-index-failure-count";

    private HasMetadata start(String spec) {
        HasMetadata job = cluster.create("""
                {apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {%s,
                 template: {spec: {nodeName: node, restartPolicy: Never, containers: [{name: app, image: app}]}}}}
                """.formatted(spec));
        cluster.start(new JobController());
        return job;
    }

    private JobStatus status() {
        return cluster.getSingle(Job.class).getStatus();
    }

    private void awaitCondition(String type) {
        cluster.eventually(() -> assertThat(status().getConditions())
                .extracting(JobCondition::getType)
                .contains(type));
    }

    @Test
    void completesIndexedJobAfterScaleDown() {
        HasMetadata job = start("completionMode: Indexed, completions: 4, parallelism: 4");
        List<Pod> pods = cluster.awaitActivePods(4);
        cluster.markExited(pods.get(3), 0);
        cluster.eventually(() -> assertThat(status().getCompletedIndexes()).isEqualTo("3"));

        cluster.patch(job, "{spec: {completions: 2, parallelism: 2}}");
        cluster.eventually(() -> assertThat(cluster.activePods()).isEqualTo(pods.subList(0, 2)));
        assertThat(status().getSucceeded()).isNull();

        cluster.forceDelete(pods.get(2));
        pods.subList(0, 2).forEach(pod -> cluster.markExited(pod, 0));
        awaitCondition("Complete");
        assertThat(status().getCompletedIndexes()).isEqualTo("0,1");
        assertThat(status().getFailed()).isNull();
    }

    @Test
    void podsTerminatedBySuccessPolicyDoNotCountAsFailed() {
        start(
                "completionMode: Indexed, completions: 2, parallelism: 2, successPolicy: {rules: [{succeededIndexes: '0'}]}");
        List<Pod> pods = cluster.awaitActivePods(2);

        cluster.markExited(pods.get(0), 0);
        cluster.awaitActivePods(0);
        cluster.forceDelete(pods.get(1));

        awaitCondition("Complete");
        assertThat(status().getFailed()).isNull();
    }

    @Test
    void keepsIndexFailureCountAfterPodDeletion() {
        start("completionMode: Indexed, completions: 1, backoffLimitPerIndex: 1");
        Pod first = cluster.awaitActivePods(1).getFirst();
        cluster.patchStatus(first, "Running", "False", "");

        cluster.forceDelete(first);

        Pod second = cluster.awaitActivePods(1).getFirst();
        assertThat(second.getMetadata().getAnnotations()).containsEntry(INDEX_FAILURE_COUNT_ANNOTATION, "1");
        cluster.eventually(() -> assertThat(status().getFailed()).isOne());
        assertThat(status().getFailedIndexes()).isEmpty();
        cluster.markExited(second, 1);
        awaitCondition("Failed");
        assertThat(status().getFailedIndexes()).isEqualTo("0");
    }

    @Test
    void excludesIgnoredFailureFromIndexFailureCount() {
        start("""
                completionMode: Indexed, completions: 1, backoffLimitPerIndex: 1,
                podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [42]}}]}""");

        cluster.markExited(cluster.awaitActivePods(1).getFirst(), 42);

        assertThat(cluster.awaitActivePods(1).getFirst().getMetadata().getAnnotations())
                .containsEntry(INDEX_FAILURE_COUNT_ANNOTATION, "0")
                .containsEntry("batch.kubernetes.io/job-index-ignored-failure-count", "1");
    }

    @Test
    void doesNotReplaceTerminatingPodWithFailedReplacementPolicy() {
        start("completionMode: Indexed, completions: 3, parallelism: 2, podReplacementPolicy: Failed");
        List<Pod> pods = cluster.awaitActivePods(2);

        cluster.client().resource(pods.get(0)).delete();
        cluster.markExited(pods.get(1), 0);

        assertThat(cluster.awaitActivePods(1).getFirst().getMetadata().getName())
                .startsWith("work-2-");
    }

    @Test
    void removesTrackingFinalizerFromOrphanedPod() {
        start("completions: 1");
        Pod pod = cluster.awaitActivePods(1).getFirst();

        cluster.patch(pod, "{metadata: {labels: {batch.kubernetes.io/controller-uid: other}}}");

        cluster.eventually(() ->
                assertThat(cluster.client().resource(pod).get().getFinalizers()).isEmpty());
    }

    @Test
    void keepsActivePodsOfWorkQueueJobAfterFirstSuccess() {
        HasMetadata job = start("parallelism: 3");
        cluster.markExited(cluster.awaitActivePods(3).getFirst(), 0);
        cluster.eventually(() -> assertThat(status().getSucceeded()).isOne());

        cluster.patch(job, "{spec: {parallelism: 1}}");
        cluster.markReady(cluster.activePods().getFirst());

        cluster.eventually(() -> assertThat(status().getReady()).isOne());
        assertThat(cluster.activePods()).hasSize(2);
    }
}
