package io.davit.operator.runtime.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Template;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.TestObjects;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which unfinished Jobs an edit replaces. */
class RunningJobsTest {

    private static final String STARTED = "startTime: '2026-01-01T00:00:00Z'";
    private static final String FAILED_PULL = "{waiting: {reason: ErrImagePull}}";

    @Operator(name = "sites")
    static final class Migrations {
        @Desired(once = true)
        Job migration(Site site) {
            return Template.of("{metadata: {name: %s}, spec: {template: {spec: %s}}}"
                            .formatted(site.getSpec().note(), site.podSpec("restartPolicy: Never")))
                    .as(Job.class);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # spec                                        | generation | status                                                | stuck
        ''                                            | 1 | startTime: t                                                   | true
        suspend: true                                 | 1 | conditions: [{type: Suspended}]                                | true
        suspend: true                                 | 2 | conditions: [{type: Suspended}]                                | false
        ''                                            | 1 | ''                                                             | false
        ''                                            | 1 | startTime: t, active: 1                                        | false
        ''                                            | 1 | startTime: t, failed: 1                                        | false
        ''                                            | 1 | startTime: t, succeeded: 1                                     | false
        ''                                            | 1 | startTime: t, terminating: 1                                   | false
        ''                                            | 1 | startTime: t, uncountedTerminatedPods: {failed: [a]}           | false
        managedBy: example.com/elsewhere              | 1 | startTime: t                                                   | false
        podFailurePolicy: {rules: [{action: Ignore}]} | 1 | startTime: t                                                   | false
        podFailurePolicy: {rules: [{action: Count}]}  | 1 | startTime: t                                                   | true
        """)
    void jobWithoutPodsIsStuckOnlyIfItCannotHaveHadAny(String spec, int generation, String status, boolean stuck) {
        Job job = TestObjects.object(
                Job.class,
                "a",
                "metadata: {generation: %d}, spec: {%s}, status: {%s}".formatted(generation, spec, status));

        assertThat(JobStart.mayBeStuck(job) && JobStart.isStuck(job, List.of(), pod -> false))
                .isEqualTo(stuck);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # node | status                                                                                           | stuck
        null | conditions: [{type: PodScheduled, status: "False"}]                                                | true
        null | ''                                                                                                 | false
        n    | ''                                                                                                 | false
        n    | containerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}]                                | true
        n    | containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError}}}]                      | true
        n    | containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}]                               | false
        n    | containerStatuses: [{state: {waiting: {reason: ErrImagePull}}, restartCount: 1}]                   | false
        n    | containerStatuses: [{state: {waiting: {reason: ErrImagePull}}, lastState: {terminated: {}}}]       | false
        n    | containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}, {state: {running: {}}}]            | false
        n    | containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}], initContainerStatuses: [{state: {terminated: {}}}] | false
        """)
    void podIsStuckOnlyIfNoContainerHasRunAndOneCannotStart(String node, String status, boolean stuck) {
        Job job = TestObjects.object(Job.class, "a", "status: {active: 1}");
        Pod pod = TestObjects.object(
                Pod.class, "a", "spec: {nodeName: %s}, status: {phase: Pending, %s}".formatted(node, status));

        assertThat(JobStart.isStuck(job, List.of(pod), any -> false)).isEqualTo(stuck);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"image: corrected", "note: renamed"})
    void editRemovesAJobWhoseImageCannotBePulled(String edit) {
        startJob(FAILED_PULL);
        namespace.edit("a", edit);

        operator.reconcile("a");

        assertThat(namespace.names(Job.class)).doesNotContain("first");
    }

    @Tag("slow")
    @Test
    void editWaitsForAPodThatIsBeingCreatedUntilItsVolumeFailsToMount() {
        Pod pod = startJob("{waiting: {reason: ContainerCreating}}");
        namespace.edit("a", "image: corrected");
        assertWaits();

        namespace.create(
                Event.class,
                "mount",
                "type: Warning, reason: FailedMount, involvedObject: {namespace: %s, uid: %s}"
                        .formatted(namespace.name(), pod.getMetadata().getUid()));
        operator.reconcile("a");

        assertThat(namespace.names(Job.class)).isEmpty();
    }

    @Tag("slow")
    @Test
    void editWaitsIfThePodsCannotBeListed() {
        startJob(FAILED_PULL);
        namespace.edit("a", "image: corrected");
        namespace.onRequest(request -> {
            if (request.contains("/pods?")) {
                throw new KubernetesClientException("forbidden", 403, null);
            }
        });

        assertWaits();
    }

    private void assertWaits() {
        assertThat(operator.problemsOf(operator.reconcile("a"))).anyMatch(problem -> problem.startsWith("JobRunning"));
        assertThat(namespace.names(Job.class)).containsExactly("first");
    }

    private Pod startJob(String containerState) {
        Site site = namespace.createSite("a", 1);
        operator.start(new Migrations());
        operator.settle("a");
        String uid = namespace
                .patchStatus(Job.class, "first", STARTED + ", active: 1")
                .getMetadata()
                .getUid();
        namespace.create(Pod.class, "first-1", """
                metadata: {labels: {batch.kubernetes.io/controller-uid: %1$s},
                  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: first, uid: %1$s}]},
                  spec: %2$s""".formatted(uid, site.podSpec("nodeName: node")));
        return namespace.patchStatus(
                Pod.class, "first-1", "containerStatuses: [{name: main, state: %s}]".formatted(containerState));
    }
}
