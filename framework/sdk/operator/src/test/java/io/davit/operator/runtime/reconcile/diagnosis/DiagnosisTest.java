package io.davit.operator.runtime.reconcile.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Template;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.disruption.StuckMember;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class DiagnosisTest {

    private static final Duration FIRST_LOOK = Duration.ofSeconds(10);
    private static final String PULL_FAILURE =
            "phase: Pending, containerStatuses: [{name: main, image: app, state: {waiting: {reason: ErrImagePull}}}]";

    @Operator(name = "sites")
    static final class Sites {
        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }
    }

    @Operator(name = "sites")
    static final class Sets {
        @Desired
        StatefulSet server(Site site) {
            return site.workload(StatefulSet.class, "");
        }
    }

    @Operator(name = "sites")
    static final class Jobs {
        @Desired(once = true)
        Job migration(Site site) {
            return Template.of("spec: {template: {spec: %s}}".formatted(site.podSpec("restartPolicy: Never")))
                    .as(Job.class);
        }
    }

    @Operator(name = "sites")
    static final class Failover {
        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }

        @Observed
        String primary(Site site, @Ready Deployment server) {
            return "0";
        }

        @External(keep = true)
        void promote(Site site, String primary) {}
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void looksAtPodsOnlyAfterTheyHaveHadTimeToStart() {
        installDeployment();
        createPod("a-1", "a-hash", PULL_FAILURE);

        Report early = operator.reconcile("a");
        assertThat(operator.problemsOf(early)).singleElement().asString().startsWith("Progressing");
        assertThat(early.requeue().time()).isEqualTo(operator.now().plus(FIRST_LOOK));

        assertThat(problemsAfter(FIRST_LOOK))
                .first()
                .isEqualTo(
                        "ImagePullBackOff server: Pod a-1: ImagePullBackOff: container main cannot pull the image app");
        namespace.awaitEvent("Warning ImagePullBackOff Pod a-1");
    }

    @Test
    void looksThatHangDelayNoReconciliationAndTheQueuedOnesEndWithTheirCause() {
        operator.start(new Sites());
        List<String> sites = List.of("a", "b", "c", "d", "e");
        for (String site : sites) {
            namespace.createSite(site, 1);
            operator.settle(site);
            namespace.setAvailable(site, false);
            operator.settle(site);
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        AtomicInteger lists = hangPodListsUntil(answered);
        operator.advance(FIRST_LOOK);
        sites.forEach(operator::reconcile);
        TestServer.await("two looks have begun", () -> lists.get() == 2);

        for (String site : sites) {
            namespace.setAvailable(site, true);
            operator.reconcile(site);
            assertThat(namespace.condition(site, "Ready")).startsWith("True");
        }
        answered.complete(null);
        operator.awaitPodLooks();

        assertThat(lists).hasValue(2);
    }

    @Test
    void keepsTheStoredCauseAfterARestartUntilItsOwnLookHasEnded() {
        installDeployment();
        createPod("a-1", "a-hash", PULL_FAILURE);
        problemsAfter(FIRST_LOOK);
        operator.start(new Sites());
        CompletableFuture<Void> answered = new CompletableFuture<>();
        hangPodListsUntil(answered);
        namespace.purge(Pod.class, "a-1");

        operator.startQueue();
        TestServer.await(
                "it is reconciled",
                () -> operator.running()
                        .explanations()
                        .find(namespace.key("a").toString())
                        .isPresent());
        assertThat(namespace.condition("a", "Ready")).startsWith("False ImagePullBackOff");

        answered.complete(null);
        operator.awaitIdle();
        assertThat(namespace.condition("a", "Ready")).startsWith("False Progressing");
    }

    private AtomicInteger hangPodListsUntil(CompletableFuture<Void> answered) {
        AtomicInteger lists = new AtomicInteger();
        namespace.onRequest(request -> {
            if (request.contains("/pods?")) {
                lists.incrementAndGet();
                answered.join();
            }
        });
        return lists;
    }

    @Test
    void looksLessOftenTheLongerNothingChanges() {
        installDeployment();
        operator.advance(Duration.ofMinutes(2));
        assertThat(timeUntilNextLook()).isEqualTo(Duration.ofMinutes(1));

        namespace.patchStatus(Deployment.class, "a", "unavailableReplicas: 1");
        assertThat(timeUntilNextLook()).isEqualTo(FIRST_LOOK);

        operator.advance(Duration.ofHours(1));
        assertThat(timeUntilNextLook()).isEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void forgetsAFaultWithAnEditAndWithARecovery() {
        installDeployment();
        createPod("a-1", "a-hash", PULL_FAILURE);
        problemsAfter(FIRST_LOOK);
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.setAvailable("a", false);
        assertThat(problemsAfter(Duration.ZERO)).noneMatch(problem -> problem.contains("ImagePullBackOff"));
        assertThat(problemsAfter(FIRST_LOOK)).first().asString().startsWith("ImagePullBackOff");

        namespace.setAvailable("a", true);
        operator.reconcile("a");
        namespace.setAvailable("a", false);

        assertThat(problemsAfter(Duration.ZERO)).noneMatch(problem -> problem.contains("ImagePullBackOff"));
    }

    @Test
    void countsOnlyTheWorkloadsOwnPodsWithTheSameFault() {
        installDeployment();
        Stream.of("a-1", "a-2", "a-3").forEach(name -> createPod(name, "a-hash", PULL_FAILURE));
        createPod("a-starting", "a-hash", "phase: Pending");
        createPod("foreign", "other-hash", PULL_FAILURE);

        assertThat(problemsAfter(FIRST_LOOK)).first().asString().contains(" and 2 more: ImagePullBackOff");
    }

    @Test
    void findsAVolumeThatDoesNotMountInThePodsEvents() {
        installDeployment();
        createPod("a-1", "a-hash", "phase: Pending");
        warn(namespace.get(Pod.class, "a-1"), "FailedMount");

        assertThat(problemsAfter(FIRST_LOOK)).first().asString().startsWith("FailedMount server: Pod a-1");
    }

    @Test
    void findsWhyADeploymentHasNoPodsInItsConditionsAlone() {
        installDeployment();
        warn(namespace.get(Deployment.class, "a"), "FailedCreate");
        assertThat(problemsAfter(FIRST_LOOK)).singleElement().asString().startsWith("Progressing");

        namespace.patchStatus(
                Deployment.class, "a", "conditions: [{type: ReplicaFailure, status: 'True', message: quota}]");

        assertThat(problemsAfter(FIRST_LOOK))
                .first()
                .asString()
                .endsWith("Deployment a: FailedCreate: a pod cannot be created: quota");
    }

    @Test
    void findsWhyAStatefulSetHasNoPodsInItsEventsOnceItsControllerHasSeenIt() {
        operator.start(new Sets());
        namespace.createSite("a", 1);
        operator.settle("a");
        warn(namespace.get(StatefulSet.class, "a"), "FailedCreate");
        assertThat(problemsAfter(FIRST_LOOK)).singleElement().asString().startsWith("Progressing");

        namespace.patchStatus(StatefulSet.class, "a", "observedGeneration: 1");

        assertThat(problemsAfter(FIRST_LOOK)).first().asString().startsWith("FailedCreate server: StatefulSet a");
    }

    @Test
    void stalledDeploymentKeepsItsReasonAndGetsThePodsMessageAndARemedy() {
        installDeployment();
        createPod("a-1", "a-hash", PULL_FAILURE);
        namespace.patchStatus(
                Deployment.class,
                "a",
                "replicas: 2, conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]");

        assertThat(problemsAfter(FIRST_LOOK))
                .containsExactly(
                        "DeploymentFailed server: Pod a-1: ImagePullBackOff: container main cannot pull the image app; Deployment a: ProgressDeadlineExceeded",
                        "ImagePullBackOff " + StuckMember.adviseRevert("Deployment a"));
    }

    @Test
    void looksAtARunningJobAgainAndAtAFailedOneOnce() {
        operator.start(new Jobs());
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.patchStatus(Job.class, "a", "startTime: '2026-01-01T00:00:00Z'");
        operator.advance(FIRST_LOOK);
        assertThat(timeUntilNextLook()).isEqualTo(FIRST_LOOK);

        namespace.patchStatus(
                Job.class, "a", "conditions: [{type: FailureTarget, status: 'True'}, {type: Failed, status: 'True'}]");

        assertThat(operator.reconcile("a").requeue().time()).isNull();
    }

    @Test
    void namesTheMethodsThatCannotFollowTheSystem() {
        operator.start(new Failover());
        namespace.createSite("a", 1);

        assertThat(problemsAfter(Duration.ZERO)).last().asString().startsWith("Waiting meanwhile, promote cannot run");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # causes | others                     | sorted
        Pull     | Progressing Missing        | Pull Progressing Missing
        Pull     | Progressing Failed         | Pull Failed Progressing
        Pull     | Progressing Stalled Failed | Stalled Pull Failed Progressing
        Pull     | Missing Stalled            | Pull Missing Stalled
        Stalled2 | Stalled                    | Stalled2 Stalled
        """)
    void causesGoFirstAndProgressGivesWayToFailures(String causes, String others, String sorted) {
        assertThat(ProblemOrder.sort(problems(causes), problems(others))).isEqualTo(problems(sorted));
    }

    private static List<Problem> problems(String reasons) {
        return Stream.of(reasons.split(" ", -1))
                .map(reason -> new Problem(
                        null,
                        reason.startsWith("Stalled")
                                ? Problem.Severity.STALLED
                                : reason.equals("Failed") ? Problem.Severity.FAILED : Problem.Severity.WAITING,
                        reason,
                        ""))
                .toList();
    }

    private void installDeployment() {
        operator.start(new Sites());
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.setAvailable("a", false);
    }

    private void createPod(String name, String replicaSet, String status) {
        namespace.create(Pod.class, name, """
                metadata: {
                  labels: {app: a, pod-template-hash: hash},
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: %s, uid: '1'}]},
                spec: {containers: [{name: main, image: app}]}
                """.formatted(replicaSet));
        namespace.patchStatus(Pod.class, name, status);
    }

    private void warn(HasMetadata object, String reason) {
        namespace.create(
                Event.class,
                "warning",
                "type: Warning, reason: %s, involvedObject: {namespace: %s, uid: '%s'}"
                        .formatted(
                                reason, namespace.name(), object.getMetadata().getUid()));
    }

    private List<String> problemsAfter(Duration time) {
        operator.advance(time);
        operator.reconcile("a");
        operator.awaitPodLooks();
        return operator.problemsOf(operator.reconcile("a"));
    }

    private Duration timeUntilNextLook() {
        return Duration.between(
                operator.now(), operator.reconcile("a").requeue().time());
    }
}
