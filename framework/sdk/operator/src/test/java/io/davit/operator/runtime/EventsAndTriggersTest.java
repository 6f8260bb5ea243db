package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.davit.operator.Events;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.ReconcileTrigger;
import io.davit.operator.Reported;
import io.davit.operator.Resources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** Operators and other beans record Events and trigger reconciliations. */
class EventsAndTriggersTest {

    private static final Map<String, String> EXTERNAL_STATE = new ConcurrentHashMap<>();

    record BucketChanged(String namespace, String name) {}

    @Operator(name = "buckets", selector = "for=buckets")
    static class Buckets {
        private final ReconcileTrigger trigger;

        Buckets(ReconcileTrigger trigger) {
            this.trigger = trigger;
        }

        @EventListener
        void on(BucketChanged changed) {
            trigger.reconcile(Item.class, changed.namespace(), changed.name());
        }

        @External(keep = true)
        String bucket(Item item, Events events) {
            events.normal(item, "Inspected", "read the bucket");
            return EXTERNAL_STATE.getOrDefault(Resources.name(item), "empty");
        }

        @Reported
        Item.Status status(Item item, String bucket) {
            return new Item.Status(bucket, null);
        }
    }

    private static TestServer server;
    private static Items items;
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Item.class);
        items = new Items(server);
        application = server.startApplication(List.of(Buckets.class), "spring.application.name=shop");
        TestServer.await("started", application.getBean(Operators.class)::isStarted);
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @Test
    void recordsEventsFromOperatorMethodsAndBeans() {
        Item item = items.applyAndAwaitReconciled("buckets", "recorded", "x");
        application.getBean(Events.class).warning(item, "Full", "the bucket is full");

        assertThat(awaitEvent(item, "Inspected"))
                .returns("Normal", Event::getType)
                .returns("buckets", Event::getReportingComponent);
        assertThat(awaitEvent(item, "Full"))
                .returns("Warning", Event::getType)
                .returns("shop", Event::getReportingComponent);
    }

    @Test
    void sendsQueuedEventsBeforeItStops() {
        Item item = items.applyAndAwaitReconciled("buckets", "flushed", "x");
        Operators operators = application.getBean(Operators.class);
        for (int step = 1; step <= 20; step++) {
            application.getBean(Events.class).normal(item, "Step" + step, "has ended");
        }

        operators.stop();
        Optional<Event> last = findEvent(item, "Step20");
        operators.start();
        TestServer.await("started", operators::isStarted);

        assertThat(last).isPresent();
    }

    @Test
    void callsExternalMethodsAgainOnTrigger() {
        items.applyAndAwaitReconciled("buckets", "triggered", "x");

        EXTERNAL_STATE.put("triggered", "one");
        application.publishEvent(new BucketChanged("default", "triggered"));
        server.awaitObject(Item.class, "triggered", it -> it.getStatus().note().equals("one"));

        EXTERNAL_STATE.put("triggered", "two");
        application.getBean(ReconcileTrigger.class).reconcileAll(Item.class);
        server.awaitObject(Item.class, "triggered", it -> it.getStatus().note().equals("two"));
    }

    @Test
    void rejectsTriggerForKindWithoutOperator() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> application.getBean(ReconcileTrigger.class).reconcileAll(ConfigMap.class))
                .withMessage("no @Operator reconciles configmaps");
    }

    private static Event awaitEvent(Item item, String reason) {
        TestServer.await("an Event " + reason, () -> findEvent(item, reason).isPresent());
        return findEvent(item, reason).orElseThrow();
    }

    private static Optional<Event> findEvent(Item item, String reason) {
        return server.client().v1().events().inNamespace("default").list().getItems().stream()
                .filter(each -> each.getInvolvedObject().getName().equals(Resources.name(item))
                        && each.getReason().equals(reason))
                .findFirst();
    }
}
