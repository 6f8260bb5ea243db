package io.davit.operator.runtime.reconcile.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.BeforeDisruption;
import io.davit.operator.Desired;
import io.davit.operator.Disruption;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Join;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Resources;
import io.davit.operator.Task;
import io.davit.operator.Template;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the procedure does while the method of the members waits, or while other calls act on the system. */
class MembershipTest extends MemberTests {

    @Operator(name = "sites")
    static final class Gated {
        private final Guard guard;
        boolean open = true;
        int calls;

        Gated(Guard guard) {
            this.guard = guard;
        }

        @Desired
        ConfigMap migration(Site site) {
            return new ConfigMap();
        }

        @Ready
        boolean migrated(Site site, ConfigMap migration) {
            return open;
        }

        @Desired
        List<Pod> members(Site site, @Ready ConfigMap migration) {
            calls++;
            return pods(site);
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod, Disruption disruption, @Ready ConfigMap migration) {
            guard.call(pod, disruption);
        }
    }

    @Operator(name = "sites")
    static final class Joining {
        private final Guard guard;
        final Semaphore end = new Semaphore(0);
        volatile boolean busy;

        Joining(Guard guard) {
            this.guard = guard;
        }

        @Observed
        String topology(Site site) {
            return "stable";
        }

        @External(keep = true)
        void rebalance(Site site, String topology) throws InterruptedException {
            if (busy) {
                end.acquire();
            }
        }

        @Desired
        List<Pod> members(Site site) {
            return pods(site);
        }

        @Join("members")
        void join(Site site, Pod pod) {
            guard.calls.add("join " + Resources.name(pod));
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod, Disruption disruption) {
            guard.call(pod, disruption);
        }
    }

    @Operator(name = "sites")
    static final class Indexed {
        private final Guard guard;

        Indexed(Guard guard) {
            this.guard = guard;
        }

        @Task(on = "spec.note")
        Site.Status index(Site site) {
            guard.calls.add("index");
            return new Site.Status(site.getSpec().note(), null);
        }

        @Desired
        List<Pod> members(Site site) {
            return pods(site);
        }

        @Join("members")
        void join(Site site, Pod pod, Site.Status index) {}

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    @Operator(name = "sites")
    record Guessing(Guard system) {
        @Task(on = "example.com/index")
        void index(Site site) {
            system.calls.add("index");
        }

        @Desired
        List<Pod> members(Site site, Optional<Done> index) {
            return pods(site);
        }

        @BeforeDisruption("members")
        void guard(Site site, Pod pod) {}
    }

    private final Gated gated = new Gated(guard);

    @ParameterizedTest
    @CsvSource({"app:1, true", "app:3, false"})
    void onlyARollbackGetsPastWhatTheMethodAndTheGuardWaitFor(String image, boolean restarts) {
        install(gated);
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.setReady("a-0", false);
        gated.open = false;

        namespace.edit("a", "image: '%s'".formatted(image));
        operator.settle("a");

        assertThat(imageOf("a-0")).isEqualTo(restarts ? image : "app:2");
        assertThat(guard.calls).containsOnly("restart a-0");
    }

    @ParameterizedTest
    @CsvSource({"true, true, 1", "true, false, 1", "false, true, 0", "false, false, 1"})
    void callsTheMethodWithoutItsGatesOnlyIfItWaitsAndAMemberIsNotReady(boolean open, boolean ready, int calls) {
        install(gated);
        namespace.setReady("a-0", ready);
        gated.open = open;
        gated.calls = 0;

        operator.reconcile("a");

        assertThat(gated.calls).isEqualTo(calls);
    }

    @Test
    void restartWaitsForACallThatActsOnAnObservation() {
        Joining joining = new Joining(guard);
        install(joining);
        joining.busy = true;
        namespace.edit("a", "image: 'app:2'");
        assertThat(problems()).anyMatch(problem -> problem.contains("a task or an external call is running"));

        joining.end.release();
        operator.awaitCalls();

        assertThat(operator.step("a")).contains("restarted Pod a-0");
    }

    @Test
    void taskWaitsForAnOverdueRestartThatDoesNotNeedIt() {
        install(new Indexed(guard));
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.setReady("a-0", false);
        namespace.edit("a", "note: second");
        operator.advance(Deadlocks.GRACE_PERIOD);

        operator.settle("a");
        operator.awaitCalls();

        assertThat(guard.calls).isEmpty();
        assertThat(problems()).anyMatch(problem -> problem.contains("index"));
    }

    @Test
    void taskStartsDuringAnOverdueRestartIfTheMembersAreAGuessWithoutIt() {
        install(new Guessing(guard));
        namespace.edit("a", "image: 'app:2'");
        operator.settle("a");
        namespace.setReady("a-0", false);
        namespace.annotate("a", "example.com/index", "1");
        operator.settle("a");
        operator.awaitCalls();
        assertThat(guard.calls).isEmpty();

        operator.advance(Deadlocks.GRACE_PERIOD);
        operator.settle("a");
        operator.awaitCalls();

        assertThat(guard.calls).containsExactly("index");
    }

    @Test
    void newMemberIsAdmittedCreatedAndJoinedInThatOrder() {
        install(new Joining(guard));
        namespace.edit("a", "replicas: 4");

        operator.settle("a");
        assertThat(roster()).containsExactly("a-0 ACTIVE", "a-1 ACTIVE", "a-2 ACTIVE");
        assertThat(namespace.names(Pod.class)).containsExactly("a-0", "a-1", "a-2");
        assertThat(guard.calls).containsExactly("join a-2");
    }

    @ParameterizedTest
    @CsvSource({"true, DEFERRED", "false, REMOVING"})
    void removalCountsAsBegunUnlessTheGuardHasDeclinedIt(boolean declines, String phase) {
        install(gated);
        guard.action = () -> {
            throw declines ? new Waiting("Busy", "it has data") : new IllegalStateException("no response");
        };
        namespace.edit("a", "replicas: 1");

        operator.settle("a");

        assertThat(roster()).containsExactly("a-0 ACTIVE", "a-1 " + phase);
        assertThat(namespace.names(Pod.class)).containsExactly("a-0", "a-1");
    }

    @Test
    void deferralThatCouldNotBeStoredIsStoredBeforeTheNextDecision() {
        install(gated);
        namespace.edit("a", "replicas: 1");
        guard.action = () -> {
            namespace.edit("a", "replicas: 2");
            throw new Waiting("Busy", "it has data");
        };
        operator.reconcileOrRetry("a");
        assertThat(roster()).contains("a-1 REMOVING");

        operator.settle("a");

        assertThat(roster()).containsExactly("a-0 ACTIVE", "a-1 ACTIVE");
        assertThat(guard.calls).containsExactly("remove a-1");
    }

    @Test
    void budgetThatAllowsNoEvictionIsReportedBeforeTheGuardIsCalled() {
        install(gated);
        namespace.create(PodDisruptionBudget.class, "all", "spec: {minAvailable: 2, selector: {}}");
        namespace.patchStatus(
                PodDisruptionBudget.class,
                "all",
                "observedGeneration: 1, expectedPods: 2, desiredHealthy: 2, currentHealthy: 2, disruptionsAllowed: 0");
        namespace.annotate("a", "davit.io/restart", "a-0");

        Report report = operator.reconcile("a");

        assertThat(operator.problemsOf(report)).first().asString().contains("can never allow the eviction of a-0");
        assertThat(report.requeue().delay()).isEqualTo(Procedure.POLL.delay());
        assertThat(guard.calls).isEmpty();

        namespace.setReady("a-0", false);
        assertThat(operator.step("a"))
                .as("a member that is down is not evicted")
                .containsExactly("restarted Pod a-0");
    }

    private void install(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 2);
        operator.settle("a");
        namespace.names(Pod.class).forEach(pod -> namespace.setReady(pod, true));
        operator.settle("a");
        assertThat(problems()).isEmpty();
        guard.calls.clear();
    }

    private String imageOf(String pod) {
        return namespace
                .get(Pod.class, pod)
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    private static List<Pod> pods(Site site) {
        return IntStream.range(0, site.getSpec().replicas())
                .mapToObj(i -> Template.of("{metadata: {name: a-%d}, spec: %s}".formatted(i, site.podSpec("")))
                        .as(Pod.class))
                .toList();
    }
}
