package io.davit.operator.runtime.reconcile.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Check;
import io.davit.operator.Desired;
import io.davit.operator.Operator;
import io.davit.operator.Outcome;
import io.davit.operator.Problems;
import io.davit.operator.Ready;
import io.davit.operator.Reported;
import io.davit.operator.Stalled;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportedProblemsTest {

    @Group("missing.example.com")
    @Version("v1")
    public static final class Monitor extends GenericKubernetesResource implements Namespaced {}

    static class Servers {
        @Check
        void valid(Site site) {
            if (site.getSpec().note().equals("invalid")) {
                throw new Stalled("Invalid", "the note is invalid");
            }
        }

        @Desired
        Deployment server(Site site) {
            return site.workload(Deployment.class, "");
        }

        @Desired
        Optional<ConfigMap> page(Site site) {
            return site.getSpec().note().equals("page") ? Optional.of(new ConfigMap()) : Optional.empty();
        }

        @Desired(awaited = false)
        Optional<Monitor> monitor(Site site) {
            return site.getSpec().note().equals("monitored") ? Optional.of(new Monitor()) : Optional.empty();
        }

        @Reported
        Condition healthy(Site site, Problems problems) {
            return condition(
                    "Healthy",
                    problems.isReady(),
                    problems.all().stream()
                            .map(each -> each.severity() + " " + each.reason())
                            .toList());
        }

        @Reported
        Condition rolledOut(Site site, @Ready Outcome<Deployment> server) {
            return condition(
                    "RolledOut",
                    server instanceof Outcome.Success,
                    server instanceof Outcome.Pending<?> pending ? pending.reason() : "");
        }

        private static Condition condition(String type, boolean status, Object message) {
            return new ConditionBuilder()
                    .withType(type)
                    .withStatus(status ? "True" : "False")
                    .withReason("Own")
                    .withMessage(message.toString())
                    .build();
        }
    }

    @Operator(name = "sites", standardConditions = false)
    static final class Published extends Servers {}

    @Operator(name = "sites")
    static final class Standard extends Servers {}

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void podsCauseIsReportedAndSurvivesARestart(boolean standard) {
        Servers bean = standard ? new Standard() : new Published();
        start(bean, false);
        assertThat(healthy()).isEqualTo("False Own [WAITING Progressing]");

        namespace.create(Pod.class, "a-1", """
                metadata: {
                  labels: {app: a, pod-template-hash: hash},
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: a-hash, uid: '1'}]},
                spec: {containers: [{name: main, image: app}]}
                """);
        namespace.patchStatus(
                Pod.class,
                "a-1",
                "containerStatuses: [{name: main, image: app, state: {waiting: {reason: ErrImagePull}}}]");
        operator.advance(Duration.ofSeconds(11));
        operator.reconcile("a");
        operator.awaitPodLooks();
        operator.reconcile("a");
        String faulty = healthy();
        assertThat(faulty).startsWith("False Own [FAILED ImagePullBackOff");
        assertThat(namespace.condition("a", "RolledOut")).isEqualTo("False Own ImagePullBackOff");

        operator.start(bean);
        operator.reconcile("a");
        assertThat(healthy()).isEqualTo(faulty);

        namespace.setAvailable("a", true);
        operator.settle("a");
        assertThat(healthy()).isEqualTo("True Own []");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rejectedSpecAndTakenNameAreFaults(boolean standard) {
        start(standard ? new Standard() : new Published(), true);

        edit("invalid");
        assertThat(healthy()).isEqualTo("False Own [STALLED Invalid]");

        namespace.create(ConfigMap.class, "a", "");
        edit("page");
        assertThat(healthy()).isEqualTo("False Own [FAILED Exists]");
    }

    @Test
    void missingKindThatIsNotAwaitedIsAWarningInEachReconciliation() {
        start(new Standard(), true);

        edit("monitored");
        operator.settle("a");
        operator.settle("a");

        assertThat(healthy()).isEqualTo("True Own [WARNING MissingKind]");
        assertThat(namespace.condition("a", "Ready"))
                .isEqualTo("True Reconciled All objects exist and are ready, except for monitor: "
                        + "the cluster does not serve monitors of missing.example.com/v1; install its CRD");
    }

    @Test
    void pausedResourceKeepsItsConditions() {
        start(new Published(), true);

        namespace.annotate("a", "davit.io/paused", "true");
        operator.settle("a");

        assertThat(healthy()).isEqualTo("True Own []");
    }

    @Test
    void onlyAFaultIsAWarningEvent() {
        operator.start(new Published());
        namespace.createSite("a", 1);
        namespace.edit("a", "note: monitored");
        operator.startQueue();
        namespace.awaitEvent("Normal Progressing server: Deployment a");
        namespace.awaitEvent("Normal MissingKind monitor: the cluster does not serve");

        namespace.create(ConfigMap.class, "a", "");
        namespace.edit("a", "note: page");
        namespace.awaitEvent("Warning Exists");

        assertThat(namespace
                        .client()
                        .v1()
                        .events()
                        .inNamespace(namespace.name())
                        .list()
                        .getItems())
                .filteredOn(event -> event.getType().equals("Warning"))
                .allMatch(event -> event.getReason().equals("Exists"));
    }

    private void start(Servers bean, boolean available) {
        operator.start(bean);
        namespace.createSite("a", 1);
        operator.settle("a");
        namespace.setAvailable("a", available);
        operator.settle("a");
    }

    private void edit(String note) {
        namespace.edit("a", "note: " + note);
        operator.settle("a");
    }

    private String healthy() {
        return namespace.condition("a", "Healthy");
    }
}
