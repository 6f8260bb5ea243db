package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.runtime.cluster.OperatorCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** Failover between two replicas, and changes that were made while none was running. */
class StandbyTest {

    @Group("example.com")
    @Version("v1")
    public static class Lamp extends CustomResource<Lamp.Spec, Void> implements Namespaced {
        public record Spec(String colour) {}
    }

    @Operator(selector = "on=yes")
    static class Lamps {
        @Desired
        ConfigMap light(Lamp lamp) {
            return new ConfigMapBuilder()
                    .addToData("colour", lamp.getSpec().colour())
                    .build();
        }

        @Cleanup
        void putOut(Lamp lamp) {}
    }

    @Operator(name = "dimmers")
    static class Dimmers {
        final CountDownLatch started = new CountDownLatch(1);
        final CountDownLatch interrupted = new CountDownLatch(1);
        final AtomicBoolean continued = new AtomicBoolean();

        @External(keep = true)
        void dim(Lamp lamp) {
            started.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        }

        @External(keep = true)
        void switchOff(Lamp lamp) {
            continued.set(true);
        }
    }

    @Operator
    static class RecordedLamps {
        final List<String> reconciledNames = new CopyOnWriteArrayList<>();

        @Desired
        ConfigMap light(Lamp lamp) {
            reconciledNames.add(lamp.getMetadata().getName());
            return new ConfigMap();
        }
    }

    private static final String[] LEADER_ELECTION_PROPERTIES = {
        "davit.operator.leader-election.enabled=true",
        "davit.operator.leader-election.lease-duration=3s",
        "davit.operator.leader-election.renew-deadline=2s",
        "davit.operator.leader-election.retry-period=200ms"
    };

    private TestServer server;

    @BeforeEach
    void start() {
        server = new TestServer();
        server.installCrds(Lamp.class);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void applyLamp(String name, String color, String on) {
        Lamp lamp = new Lamp();
        lamp.getMetadata().setName(name);
        lamp.getMetadata().setNamespace("default");
        lamp.getMetadata().setLabels(Map.of("on", on));
        lamp.setSpec(new Lamp.Spec(color));
        server.client().resource(lamp).serverSideApply();
    }

    private static boolean isLeading(ConfigurableApplicationContext application) {
        return application.getBean(Operators.class).clusters().stream().anyMatch(OperatorCluster::isLeading);
    }

    @Test
    void reconcilesNewAndChangedResourcesFirstAfterARestart() {
        List.of("a", "b", "c").forEach(name -> applyLamp(name, "red", "yes"));
        assertThat(runUntilIdleAndGetReconcileOrder()).containsExactly("a", "b", "c");

        applyLamp("c", "green", "yes");
        applyLamp("d", "red", "yes");

        assertThat(runUntilIdleAndGetReconcileOrder()).containsExactly("c", "d", "a", "b");
    }

    private List<String> runUntilIdleAndGetReconcileOrder() {
        try (ConfigurableApplicationContext application =
                server.startApplication(List.of(RecordedLamps.class), "davit.operator.max-concurrent-reconciles=1")) {
            TestServer.await("all are reconciled", application.getBean(Operators.class)::isIdle);
            return application.getBean(RecordedLamps.class).reconciledNames.stream()
                    .distinct()
                    .toList();
        }
    }

    @Test
    void failsOverToStandbyWhenLeaderStops() throws Exception {
        ConfigurableApplicationContext one = server.startApplication(List.of(Lamps.class), LEADER_ELECTION_PROPERTIES);
        TestServer.await("one leads", () -> isLeading(one));
        try (ConfigurableApplicationContext other =
                server.startApplication(List.of(Lamps.class), LEADER_ELECTION_PROPERTIES)) {
            TestServer.await(
                    "the standby is ready", () -> other.getBean(Operators.class).isStarted());
            assertThat(isLeading(other)).isFalse();
            applyLamp("green", "green", "yes");
            server.awaitObject(ConfigMap.class, "green", any -> true);

            one.close();
            TestServer.await("the standby leads", () -> isLeading(other));

            applyLamp("red", "red", "yes");
            server.awaitObject(ConfigMap.class, "red", any -> true);
        }
    }

    @Test
    void stopsExternalWorkWhenTheLeaseIsLost() throws Exception {
        try (ConfigurableApplicationContext application =
                server.startApplication(List.of(Dimmers.class), LEADER_ELECTION_PROPERTIES)) {
            Dimmers dimmers = application.getBean(Dimmers.class);
            applyLamp("white", "white", "yes");
            assertThat(dimmers.started.await(30, TimeUnit.SECONDS)).isTrue();

            server.client()
                    .leases()
                    .inNamespace("default")
                    .resources()
                    .forEach(lease -> lease.patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"spec\":{\"holderIdentity\":\"other\",\"leaseDurationSeconds\":600}}"));

            assertThat(dimmers.interrupted.await(30, TimeUnit.SECONDS)).isTrue();
            TestServer.await(
                    "the reconcile has ended",
                    () -> application.getBean(Operators.class).clusters().stream()
                            .allMatch(cluster -> cluster.activeWorkerCount() == 0));
            assertThat(dimmers.continued).isFalse();
        }
    }

    @Test
    void reportsResourcesThatLeftTheSelectorDuringDowntime() throws Exception {
        try (ConfigurableApplicationContext first = server.startApplication(List.of(Lamps.class))) {
            applyLamp("blue", "blue", "yes");
            server.awaitObject(ConfigMap.class, "blue", any -> true);
            TestServer.await("quiet", first.getBean(Operators.class)::isIdle);
        }

        applyLamp("blue", "blue", "no");

        try (ConfigurableApplicationContext second = server.startApplication(List.of(Lamps.class))) {
            TestServer.await(
                    "the Event",
                    () -> server.client().v1().events().inNamespace("default").list().getItems().stream()
                            .anyMatch(event -> event.getReason().equals("NotManaged")
                                    && event.getInvolvedObject().getName().equals("blue")));
            assertThat(server.awaitObject(Lamp.class, "blue", any -> true).getFinalizers())
                    .isNotEmpty();
            assertThat(server.client()
                            .configMaps()
                            .inNamespace("default")
                            .withName("blue")
                            .get())
                    .isNotNull();
            assertThat(second.isActive()).isTrue();
        }
    }
}
