package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Derived;
import io.davit.operator.Desired;
import io.davit.operator.Now;
import io.davit.operator.Operator;
import io.davit.operator.Ready;
import io.davit.operator.Ref;
import io.davit.operator.Related;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.davit.operator.Template;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Counts the method calls and the status writes that watch events cause. */
@Tag("slow")
class StatusEventCostTest {

    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Operator(name = "sites")
    class Server {
        @Desired
        Deployment server(Site site) {
            calls.add("server");
            return site.workload(Deployment.class, "");
        }
    }

    @Operator(name = "sites")
    final class Graph extends Server {
        @Related(required = false)
        Ref<Secret> license(Site site) {
            return Ref.to("license");
        }

        @Derived
        String edition(Site site, Optional<Secret> license) {
            return license.isPresent() ? "full" : "trial";
        }

        @Desired
        ConfigMap settings(Site site, String edition) {
            return note("settings", edition);
        }

        @Desired("copy")
        ConfigMap copy(Site site, ConfigMap settings) {
            return note("copy", settings.getData().getOrDefault("note", ""));
        }

        @Desired("workers")
        List<ConfigMap> workers(Site site, Deployment server) {
            calls.add("workers");
            return IntStream.range(0, updatedReplicas(server))
                    .mapToObj(index -> configMap("worker-" + index, ""))
                    .toList();
        }
    }

    @Operator(name = "sites")
    final class Timed extends Server {
        @Desired
        ConfigMap time(Site site, Now now) {
            return note("time", "");
        }
    }

    @Operator(name = "sites")
    final class ReadsOwnStatus extends Server {
        @Desired
        ConfigMap mirror(Site site) {
            return note(
                    "mirror",
                    site.getStatus() == null
                            ? "none"
                            : String.valueOf(site.getStatus().note()));
        }

        @Reported
        Site.Status status(Site site, Deployment server) {
            return new Site.Status("updated " + updatedReplicas(server), null);
        }
    }

    @Operator(name = "sites")
    final class Rivals extends Server {
        @Desired
        ConfigMap first(Site site) {
            return configMap("shared", "first");
        }

        @Desired("second")
        Optional<ConfigMap> second(Site site, Deployment server, ConfigMap first) {
            return Optional.of(configMap("shared", "second")).filter(any -> updatedReplicas(server) > 0);
        }
    }

    @Operator(name = "sites")
    final class Fleet {
        @Desired
        List<Deployment> servers(Site site) {
            calls.add("servers");
            return IntStream.range(0, 8)
                    .mapToObj(index -> {
                        Deployment server = site.workload(Deployment.class, "");
                        server.setMetadata(Template.of("metadata: {name: s%d}".formatted(index))
                                .as(Deployment.class)
                                .getMetadata());
                        return server;
                    })
                    .toList();
        }

        @Ready
        boolean isReady(Site site, Deployment servers) {
            calls.add("ready " + Resources.name(servers));
            return updatedReplicas(servers) > 0;
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    @Test
    void statusChangeCallsOnlyTheMethodsThatTakeTheObjectAndPrunesForThem() {
        install(new Graph());

        assertThat(callsAfter(() -> setUpdated("a", 2))).containsExactly("workers");
        assertThat(namespace.names(ConfigMap.class)).contains("worker-0", "worker-1");

        assertThat(callsAfter(() -> namespace.patchStatus(Deployment.class, "a", "unavailableReplicas: 1")))
                .containsExactly("workers");
        assertThat(callsAfter(() -> setUpdated("a", 1))).containsExactly("workers");
        assertThat(namespace.names(ConfigMap.class)).contains("worker-0").doesNotContain("worker-1");
    }

    @Test
    void relatedObjectReachesTheMethodsThatDependOnIt() {
        install(new Graph());

        assertThat(callsAfter(() -> namespace.create(Secret.class, "license", "")))
                .containsExactly("settings", "copy");
        assertThat(noteOf("copy")).isEqualTo("full");
    }

    @Test
    void editsDriftDeletionsAndTriggersCallAllMethods() {
        install(new Graph());
        List<Runnable> causes = List.of(
                () -> namespace.edit("a", "note: second"),
                () -> namespace.annotate("a", "team", "shop"),
                () -> namespace.patch(ConfigMap.class, "settings", "data: {note: drifted}"),
                () -> namespace.delete(ConfigMap.class, "copy"),
                () -> operator.running().queue().trigger(namespace.key("a")));

        for (Runnable cause : causes) {
            assertThat(callsAfter(cause)).containsOnly("server", "settings", "copy", "workers");
            assertThat(List.of(noteOf("settings"), noteOf("copy"))).containsOnly("trial");
        }
    }

    @Test
    void methodThatTakesTheTimeIsAlwaysCalled() {
        install(new Timed());

        assertThat(callsAfter(() -> setUpdated("a", 1))).containsExactly("time");
    }

    @Test
    void skippedMethodSeesTheReportedStatusLater() {
        install(new ReadsOwnStatus());
        assertThat(callsAfter(() -> namespace.setAvailable("a", true))).isEmpty();
        assertThat(noteOf("mirror")).isEqualTo("none");

        assertThat(callsAfter(() -> operator.advance(Duration.ofSeconds(10)))).contains("mirror");

        assertThat(noteOf("mirror")).isEqualTo("updated 3");
    }

    @Test
    void skippedMethodKeepsItsObjectFromAnother() {
        install(new Rivals());

        callsAfter(() -> setUpdated("a", 1));

        assertThat(noteOf("shared")).isEqualTo("first");
        assertThat(namespace.condition("a", "Ready")).contains("both return ConfigMap shared");
    }

    @Test
    void statusChangeInAListChecksOnlyThatObject() {
        install(new Fleet());

        for (int index = 0; index < 8; index++) {
            String name = "s" + index;
            assertThat(namespace.condition("a", "Ready")).startsWith("False");
            assertThat(callsAfter(() -> setUpdated(name, 1))).containsExactly("ready " + name);
        }
        assertThat(namespace.condition("a", "Ready")).startsWith("True");

        assertThat(callsAfter(() -> setUpdated("s3", 0))).containsExactly("ready s3");
        assertThat(namespace.condition("a", "Ready")).startsWith("False Progressing servers: Deployment s3");
    }

    @Test
    void changesOfOnlyTheMessageAreCombined() {
        install(new Server());
        List<String> writes = namespace.recordRequests("PATCH .*/sites/a/status.*");

        callsAfter(() -> setUpdated("a", 1));
        callsAfter(() -> operator.advance(SteppedOperator.MESSAGE_DELAY.minusSeconds(1)));
        callsAfter(() -> setUpdated("a", 2));
        assertThat(writes).isEmpty();

        callsAfter(() -> operator.advance(Duration.ofSeconds(1)));
        assertThat(writes).hasSize(1);
        assertThat(namespace.condition("a", "Ready")).endsWith("2 of 3 replicas are updated");
    }

    @Test
    void transitionsAreWrittenAtOnceAndReplaceADelayedMessage() {
        install(new Server());
        List<String> writes = namespace.recordRequests("PATCH .*/sites/a/status.*");
        callsAfter(() -> setUpdated("a", 1));

        callsAfter(() -> namespace.setAvailable("a", true));
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        callsAfter(() -> namespace.setAvailable("a", false));
        assertThat(namespace.condition("a", "Ready")).endsWith("0 of 3 replicas are available");

        callsAfter(() -> operator.advance(SteppedOperator.MESSAGE_DELAY));
        assertThat(writes).hasSize(2);
    }

    @Test
    void progressStartsNoReconciliationButReadinessDoes() {
        install(new Server());
        callsAfter(() -> namespace.edit("a", "note: second"));
        long before = reconciliationCount();

        callsAfter(() -> setUpdated("a", 1));
        callsAfter(() -> setUpdated("a", 2));
        assertThat(reconciliationCount()).isEqualTo(before);

        callsAfter(() -> namespace.setAvailable("a", true));
        assertThat(namespace.condition("a", "Ready")).startsWith("True");
        callsAfter(() -> operator.advance(Duration.ofMinutes(1)));
        assertThat(reconciliationCount()).isEqualTo(before + 1);
    }

    @Test
    void failureAndDriftDuringRolloutAreHandledAtOnce() {
        install(new Server());
        callsAfter(() -> setUpdated("a", 1));

        assertThat(callsAfter(() -> namespace.patch(Deployment.class, "a", "spec: {replicas: 7}")))
                .contains("server");
        callsAfter(
                () -> namespace.patchStatus(
                        Deployment.class,
                        "a",
                        "observedGeneration: 3, conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]"));

        assertThat(namespace.condition("a", "Stalled")).startsWith("True DeploymentFailed");
    }

    @Test
    void steadyProgressDelaysLaterMessagesAndTheLookAtPods() {
        install(new Server());
        List<String> requests = namespace.recordRequests("PATCH .*/sites/a/status.*|GET .*/pods.*");

        for (int step = 0; step < 7; step++) {
            int updated = step % 2 + 1;
            callsAfter(() -> setUpdated("a", updated));
            callsAfter(() -> operator.advance(SteppedOperator.MESSAGE_DELAY.minusSeconds(1)));
        }
        assertThat(requests).singleElement().asString().startsWith("PATCH");

        callsAfter(() -> operator.advance(Duration.ofSeconds(7)));
        assertThat(namespace.condition("a", "Ready")).endsWith("1 of 3 replicas are updated");
        assertThat(requests).hasSize(3).anyMatch(request -> request.startsWith("GET"));
    }

    private long reconciliationCount() {
        return Math.round(operator.meters().get("controller.runtime.reconcile").counters().stream()
                .mapToDouble(Counter::count)
                .sum());
    }

    private void install(Object bean) {
        operator.start(bean);
        namespace.createSite("a", 3);
        operator.startQueue();
        operator.awaitIdle();
    }

    private List<String> callsAfter(Runnable cause) {
        calls.clear();
        cause.run();
        operator.awaitIdle();
        return List.copyOf(calls);
    }

    private void setUpdated(String deployment, int count) {
        namespace.patchStatus(
                Deployment.class, deployment, "observedGeneration: 1, replicas: 3, updatedReplicas: " + count);
    }

    private String noteOf(String configMap) {
        return namespace.get(ConfigMap.class, configMap).getData().getOrDefault("note", "");
    }

    private ConfigMap note(String method, String note) {
        calls.add(method);
        return configMap(method, note);
    }

    private static ConfigMap configMap(String name, String note) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .addToData("note", note)
                .build();
    }

    private static int updatedReplicas(Deployment server) {
        return server.getStatus() != null && server.getStatus().getUpdatedReplicas() instanceof Integer count
                ? count
                : 0;
    }
}
