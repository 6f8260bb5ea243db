package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Cleanup;
import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.Progress;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.Template;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.reconcile.queue.ReconcileResult;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The order of the parts of one reconciliation, and what it does with a spec that the checks reject. */
@Tag("slow")
class ReconciliationTest {

    @Operator(name = "sites")
    static class Observing {
        final List<String> calls = new CopyOnWriteArrayList<>();
        boolean healthy = true;

        @Check
        void check(Site site) {
            if (site.getSpec().replicas() < 0) {
                throw new Stalled("Negative", "replicas is negative");
            }
        }

        @Observed(every = "20s")
        String primary(Site site) {
            calls.add("observe");
            return "0";
        }

        @Desired
        ConfigMap route(Site site, Optional<String> primary) {
            return new ConfigMapBuilder()
                    .addToData("note", site.getSpec().note())
                    .build();
        }

        @Ready
        boolean healthy(Site site, String primary) {
            return healthy;
        }

        @Reported
        Site.Status status(Site site, ConfigMap route, Optional<String> primary) {
            calls.add("report");
            return new Site.Status(site.getSpec().note(), null);
        }
    }

    @Operator(name = "sites")
    static final class WithCleanup extends Observing {
        @Cleanup
        void close(Site site) {}
    }

    @Operator(name = "sites")
    static final class Slow {
        final Semaphore end = new Semaphore(0);

        @External(keep = true)
        String account(Site site, Progress<String> progress) throws InterruptedException {
            end.acquire();
            return "id";
        }

        @Reported
        Site.Status status(Site site, Optional<String> account) {
            return new Site.Status(account.orElse("unknown"), null);
        }
    }

    @Operator(name = "sites")
    static final class Fleet {
        @Desired
        List<Deployment> servers(Site site) {
            return Stream.of("one", "two", "three")
                    .map(name -> site.workload(Deployment.class, "")
                            .edit()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .toList();
        }

        @Related(required = false)
        Ref<Service> route(Site site) {
            return Ref.to("route");
        }

        @Reported
        Site.Status status(Site site, List<Deployment> servers, Optional<Service> route) {
            return new Site.Status("", null);
        }
    }

    /** Its pod takes a value that is computed from its settings. */
    @Operator(name = "sites")
    static final class Deriving {
        @Desired
        ConfigMap settings(Site site) {
            return new ConfigMapBuilder().addToData(site.getSpec().note(), "").build();
        }

        @Derived
        List<String> keys(Site site, ConfigMap settings) {
            return List.copyOf(settings.getData().keySet());
        }

        @Desired
        Pod worker(Site site, List<String> keys) {
            return Template.of("spec: " + site.podSpec("schedulerName: " + keys.getFirst()))
                    .as(Pod.class);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @BeforeEach
    void createSite() {
        namespace.createSite("a", 1);
    }

    @Test
    void recreatesAPodWithAValueFromTheLiveObjectWhoseChangeIsRejected() {
        operator.start(new Deriving());
        namespace.edit("a", "note: first");
        operator.settle("a");
        namespace.edit("a", "note: 'no key', image: 'app:2'");
        assertThat(operator.step("a")).isEmpty();
        namespace.purge(Pod.class, "a");

        assertThat(operator.step("a")).containsExactly("created Pod a");
        assertThat(namespace.get(Pod.class, "a").getSpec().getSchedulerName()).isEqualTo("first");
    }

    @Test
    void repeatsAnObservationOnlyAfterAWrite() {
        Observing observing = new Observing();
        operator.start(observing);
        operator.reconcile("a");
        assertThat(observing.calls).containsExactly("observe", "observe", "report");
        observing.calls.clear();

        assertThat(operator.reconcile("a").requeue().delay()).isEqualTo(Duration.ofSeconds(20));
        assertThat(observing.calls).containsExactly("observe", "report");
    }

    @Test
    void observationThatIsNotHealthyMakesTheResourceUnready() {
        Observing observing = new Observing();
        observing.healthy = false;
        operator.start(observing);

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .containsExactly("Progressing Observing.healthy returned false");
    }

    @Test
    void storesEachAcceptedSpecOnceAndGoesOnWithItAfterARestart() {
        operator.start(new Observing());
        operator.settle("a");
        List<String> first = namespace.names(ControllerRevision.class);
        operator.start(new Observing());
        operator.settle("a");
        assertThat(namespace.names(ControllerRevision.class)).hasSize(1).isEqualTo(first);
        namespace.edit("a", "note: second");
        operator.settle("a");
        assertThat(namespace.get(ControllerRevision.class, onlyRevision()).getRevision())
                .isEqualTo(2);

        assertRepairsWith("second", new Observing());
    }

    @Test
    void takesTheAcceptedSpecFromTheCleanupsCopyIfItHasNoRevision() {
        operator.start(new WithCleanup());
        operator.settle("a");
        namespace.delete(ControllerRevision.class, onlyRevision());

        assertRepairsWith("first", new WithCleanup());
    }

    @Test
    void looksForAMissingRevisionLessAndLessOften() {
        namespace.edit("a", "replicas: -1");
        operator.start(new Observing());

        for (int seconds : List.of(1, 2, 4)) {
            Instant due = operator.now().plusSeconds(seconds);
            assertThat(operator.reconcile("a").requeue().time()).isEqualTo(due);
            assertThat(operator.reconcile("a").requeue().time()).isEqualTo(due);
            operator.advance(Duration.ofSeconds(seconds));
        }
        assertThat(namespace.names(ConfigMap.class)).isEmpty();
    }

    @Test
    void readyResourceKeepsItsStatusDuringTheFirstCallAfterARestart() {
        Slow slow = new Slow();
        operator.start(slow);
        operator.reconcile("a");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Progressing");
        slow.end.release();
        operator.awaitCalls();
        operator.settle("a");
        Site before = namespace.get(Site.class, "a");

        operator.start(slow);

        assertThat(operator.reconcile("a").problems()).isEmpty();
        assertThat(namespace.get(Site.class, "a").getStatus()).isEqualTo(before.getStatus());
    }

    @Test
    void objectsOfOneMethodThatWaitShareAProblemButAFailureKeepsItsOwn() {
        operator.start(new Fleet());
        operator.settle("a");
        namespace.setAvailable("three", false);
        namespace.patchStatus(
                Deployment.class,
                "three",
                "conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]");

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .containsExactly(
                        "DeploymentFailed servers: Deployment three: ProgressDeadlineExceeded",
                        "Progressing servers: Deployment one: its controller has not observed the latest generation (and 1 more not ready)");
    }

    @Test
    void explanationNamesTheObjectsThatTheMethodsHaveReceived() {
        operator.start(new Fleet());
        assertThat(observedArguments()).isEqualTo(Map.of("servers", "3 objects", "route", "none"));

        Service route = namespace.create(Service.class, "route", "spec: {clusterIP: None}");

        assertThat(observedArguments())
                .containsEntry(
                        "route",
                        Kind.describe(route) + " " + route.getMetadata().getResourceVersion());
    }

    private Map<String, String> observedArguments() {
        return ((ReconcileResult.Completed) operator.attempt("a")).observedArguments();
    }

    private void assertRepairsWith(String note, Observing restarted) {
        namespace.edit("a", "replicas: -1, note: rejected");
        namespace.delete(ConfigMap.class, "a");
        operator.start(restarted);

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .first()
                .asString()
                .startsWith("Negative");
        assertThat(namespace.get(ConfigMap.class, "a").getData()).containsEntry("note", note);
    }

    private String onlyRevision() {
        assertThat(namespace.names(ControllerRevision.class)).hasSize(1);
        return namespace.names(ControllerRevision.class).getFirst();
    }
}
