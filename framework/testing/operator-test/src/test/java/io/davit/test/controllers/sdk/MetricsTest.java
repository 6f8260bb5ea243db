package io.davit.test.controllers.sdk;

import static io.davit.operator.Resources.name;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.ControllerFor;
import io.davit.operator.Done;
import io.davit.operator.External;
import io.davit.operator.Observed;
import io.davit.operator.Operator;
import io.davit.operator.RbacRule;
import io.davit.operator.Stalled;
import io.davit.operator.Task;
import io.davit.operator.cache.Cache;
import io.davit.operator.controller.Cluster;
import io.davit.operator.controller.Controller;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The same metrics from an annotated operator, a java-operator-sdk reconciler and a low-level controller. */
@OperatorTest({MetricsTest.Lamps.class, MetricsTest.KettleReconciler.class, MetricsTest.FanController.class})
class MetricsTest {

    private static final String NOT_READY = "davit.operator.resource.not.ready.seconds";
    private static final String DELETING = "davit.operator.resource.deleting.seconds";

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({Lamps.class, KettleReconciler.class, FanController.class})
    static class Application {

        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }

        @Bean
        ObservationRegistry observations(MeterRegistry meters) {
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
            return registry;
        }
    }

    public record Status(List<Condition> conditions) {}

    @Group("metrics.example.com")
    @Version("v1")
    public static class Lamp extends CustomResource<Void, Void> implements Namespaced {}

    @Group("metrics.example.com")
    @Version("v1")
    public static class Kettle extends CustomResource<Void, Status> implements Namespaced {}

    @Group("metrics.example.com")
    @Version("v1")
    public static class Fan extends CustomResource<Void, Status> implements Namespaced {}

    @Operator(name = "lamps")
    static class Lamps {

        final AtomicLong connects = new AtomicLong();

        @External(keep = true)
        void connect(Lamp lamp) {
            connects.incrementAndGet();
            if (name(lamp).equals("broken")) {
                throw new Stalled("NoSocket", "there is no socket");
            }
        }

        @Observed(every = "1d")
        boolean lit(Lamp lamp, Done connect) {
            return true;
        }

        @Task(on = "example.com/clean")
        void clean(Lamp lamp) {}
    }

    @ControllerConfiguration(name = "kettles")
    static class KettleReconciler implements Reconciler<Kettle> {

        @Override
        public UpdateControl<Kettle> reconcile(Kettle kettle, Context<Kettle> context) {
            if (name(kettle).equals("failing") || name(kettle).equals("hopeless")) {
                throw new IllegalStateException("no power");
            }
            return name(kettle).equals("polled")
                    ? UpdateControl.<Kettle>noUpdate().rescheduleAfter(Duration.ofDays(1))
                    : UpdateControl.noUpdate();
        }

        @Override
        public ErrorStatusUpdateControl<Kettle> updateErrorStatus(
                Kettle kettle, Context<Kettle> context, Exception failure) {
            return name(kettle).equals("hopeless")
                    ? ErrorStatusUpdateControl.<Kettle>noStatusUpdate().withNoRetry()
                    : ErrorStatusUpdateControl.noStatusUpdate();
        }
    }

    @ControllerFor(Fan.class)
    @RbacRule(
            apiGroups = "metrics.example.com",
            resources = "fans",
            verbs = {"list", "watch"})
    static class FanController implements Controller {

        @Override
        public String name() {
            return "fans";
        }

        @Override
        public Controller.Reconciler start(Cluster cluster) {
            Cache<Fan> fans = cluster.watch(Fan.class);
            return key -> {
                if (key.name().equals("failing") && fans.get(key).isPresent()) {
                    throw new IllegalStateException("no power");
                }
                return key.name().equals("polled") ? Result.requeueAfter(Duration.ofDays(1)) : Result.done();
            };
        }
    }

    private final MeterRegistry meters;

    @Autowired
    MetricsTest(MeterRegistry meters) {
        this.meters = meters;
    }

    @Test
    void timesOnlyTheCallsThatAreMade(TestCluster cluster, @Autowired Lamps lamps) {
        HasMetadata broken = cluster.apply(yaml("Lamp", "name: broken"));
        cluster.awaitReason(broken, "NoSocket");
        cluster.awaitIdle();
        assertThat(calls("lit")).isZero();
        assertThat(results("lamps", "error")).isPositive();
        assertThat(meters.get("controller.runtime.terminal.reconcile.errors")
                        .tag("controller", "lamps")
                        .counter()
                        .count())
                .isPositive();
        awaitNamed(cluster, NOT_READY, "lamps", "broken stalled NoSocket");
        cluster.delete(broken);
        cluster.awaitDeleted(broken);
        awaitNamed(cluster, NOT_READY, "lamps");

        cluster.awaitReady(cluster.<Lamp>apply(yaml("Lamp", "name: desk")));
        cluster.apply(yaml("Lamp", "name: desk, annotations: {example.com/clean: now}"));
        Await.atMost(Duration.ofSeconds(30)).until(() -> calls("clean") == 1);
        cluster.awaitIdle();

        assertThat(calls("connect")).isEqualTo(lamps.connects.get());
        assertThat(calls("lit")).isPositive();
        assertThat(results("lamps", "requeue_after")).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"Lamp, lamps", "Kettle, kettles", "Fan, fans"})
    void namesAResourceThatAnotherFinalizerKeeps(String kind, String controller, TestCluster cluster) {
        HasMetadata kept = cluster.apply(
                yaml(kind, "name: kept, finalizers: [example.com/hold], annotations: {davit.io/paused: 'true'}"));
        cluster.delete(kept);
        awaitNamed(cluster, DELETING, controller, "kept reconciling Finalizing");

        cluster.apply(yaml(kind, "name: kept"));
        awaitNamed(cluster, DELETING, controller);
    }

    @ParameterizedTest
    @CsvSource({"Kettle, kettles", "Fan, fans"})
    void readsTheConditionsThatOtherControllersWrite(
            String kind, String controller, TestCluster cluster, KubernetesClient client) {
        HasMetadata resource = cluster.apply(yaml(kind, "name: polled"));
        HasMetadata failing = cluster.apply(yaml(kind, "name: failing"));
        awaitNamed(cluster, NOT_READY, controller, "failing reconciling ReconcileFailed");
        assertThat(resources(controller, "unknown")).isOne();
        assertThat(results(controller, "error")).isPositive();
        assertThat(results(controller, "requeue_after")).isPositive();
        cluster.delete(failing);

        setCondition(client, resource, "Ready", "False", "TooHot");
        awaitNamed(cluster, NOT_READY, controller, "polled reconciling TooHot");
        setCondition(client, resource, "Stalled", "True", "Melted");
        awaitNamed(cluster, NOT_READY, controller, "polled stalled Melted");
        setCondition(client, resource, "Ready", "True", "Cool");
        awaitNamed(cluster, NOT_READY, controller);
        assertThat(resources(controller, "ready")).isOne();
        cluster.delete(resource);
    }

    @Test
    void exceptionThatIsNotRetriedStallsTheResource(TestCluster cluster) {
        HasMetadata kettle = cluster.apply(yaml("Kettle", "name: hopeless"));
        awaitNamed(cluster, NOT_READY, "kettles", "hopeless stalled ReconcileFailed");

        cluster.delete(kettle);
        awaitNamed(cluster, NOT_READY, "kettles");
    }

    private static String yaml(String kind, String metadata) {
        return "apiVersion: metrics.example.com/v1\nkind: %s\nmetadata: {%s}\n".formatted(kind, metadata);
    }

    private static void setCondition(
            KubernetesClient client, HasMetadata resource, String type, String status, String reason) {
        client.resource(resource).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"conditions": [
                  {"type": "%s", "status": "%s", "reason": "%s", "message": "", "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}
                """.formatted(
                        type, status, reason));
    }

    private void awaitNamed(TestCluster cluster, String metric, String controller, String... expected) {
        Await.atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            cluster.advance(Duration.ofSeconds(31));
            assertThat(meters.find(metric).tag("controller", controller).gauges())
                    .map(Gauge::getId)
                    .map(id -> id.getTag("resource_name") + " " + id.getTag("state") + " " + id.getTag("reason"))
                    .containsExactly(expected);
        });
    }

    private long calls(String method) {
        return meters
                .find("controller.runtime.reconcile.method")
                .tags("controller", "lamps", "method", method)
                .timers()
                .stream()
                .mapToLong(Timer::count)
                .sum();
    }

    private double results(String controller, String result) {
        return meters.get("controller.runtime.reconcile")
                .tags("controller", controller, "result", result)
                .counter()
                .count();
    }

    private double resources(String controller, String state) {
        return meters.find("davit.operator.resources").tags("controller", controller, "state", state).gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }
}
