package io.davit.operator.runtime.reconcile.queue;

import static io.davit.operator.runtime.reconcile.TestObjects.object;
import static io.davit.operator.runtime.reconcile.TestObjects.resource;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.Cleanup;
import io.davit.operator.Desired;
import io.davit.operator.External;
import io.davit.operator.Operator;
import io.davit.operator.Resources;
import io.davit.operator.Waiting;
import io.davit.operator.cache.ObjectChange;
import io.davit.operator.runtime.Item;
import io.davit.operator.runtime.TestServer;
import io.davit.operator.runtime.explain.Explanation;
import io.davit.operator.runtime.reconcile.Site;
import io.davit.operator.runtime.reconcile.SteppedOperator;
import io.davit.operator.runtime.reconcile.TestNamespace;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator remembers about a resource, and when it reconciles it. */
@Tag("slow")
class ResourceReconcilerTest {

    @Operator(name = "sites")
    static final class Sites {
        final List<String> calls = new CopyOnWriteArrayList<>();
        volatile Consumer<Site> action = site -> {};

        @External(keep = true, every = "1h")
        String register(Site site) {
            calls.add(Resources.name(site) + " " + site.getSpec().note());
            return "registered";
        }

        @Desired
        Optional<ConfigMap> settings(Site site, String register) {
            action.accept(site);
            return Optional.of(new ConfigMapBuilder()
                            .addToData("note", site.getSpec().note())
                            .build())
                    .filter(any -> site.getSpec().replicas() > 0);
        }
    }

    @RegisterExtension
    final TestNamespace namespace = new TestNamespace();

    @RegisterExtension
    final SteppedOperator operator = new SteppedOperator(namespace);

    private final Sites sites = new Sites();

    @BeforeEach
    void start() {
        operator.start(sites);
        namespace.createSite("a", 1);
    }

    @Test
    void newTermRepeatsTheCallsOnce() {
        operator.settle("a");

        operator.running().queue().startTerm();
        operator.settle("a");

        assertThat(sites.calls).containsExactly("a first", "a first");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newTermWaitsForACacheThatHasMissedAnEditOrADeletion(boolean deleted) {
        operator.settle("a");
        operator.disconnect();
        if (deleted) {
            namespace.purge(Site.class, "a");
        } else {
            namespace.edit("a", "note: second");
        }

        operator.running().queue().startTerm();

        assertThat(operator.postpone("a")).isEqualTo(Requeue.WITH_BACKOFF);
        assertThat(sites.calls).containsExactly("a first");
    }

    @Test
    void resourceThatHasTakenTheNameOfAnotherInheritsNothing() {
        operator.settle("a");
        namespace.purge(Site.class, "a");
        namespace.delete(ConfigMap.class, "a");
        namespace.createSite("a", 1);

        assertThat(operator.step("a")).containsExactly("called Sites.register", "created ConfigMap a");
    }

    @Test
    void reportsConflictsOnlyIfTheyPersist() {
        AtomicInteger edits = new AtomicInteger();
        for (int round = 0; round < 2; round++) {
            sites.action = site -> {};
            namespace.edit("a", "replicas: 1");
            operator.settle("a");
            namespace.edit("a", "replicas: 0");
            sites.action = site -> namespace.edit("a", "note: edit-" + edits.incrementAndGet());
            for (int i = 0; i < 10; i++) {
                assertThat(operator.postpone("a").delay()).isLessThan(Duration.ofSeconds(1));
            }
        }

        assertThat(operator.problemsOf(operator.reconcile("a")))
                .singleElement()
                .asString()
                .startsWith("Conflict");
        assertThat(namespace.names(ConfigMap.class)).containsExactly("a");
    }

    @Operator(name = "sites")
    static final class FinalizedSites {
        @External
        void register(Site site) {}

        @Cleanup
        void unregister(Site site) {}
    }

    @Test
    void conflictsThatAnEditExplainsAreNoFailure() {
        operator.start(new FinalizedSites());
        operator.settle("a");
        namespace.delete(Site.class, "a");
        operator.disconnect();
        namespace.edit("a", "note: second");
        for (int i = 0; i < 10; i++) {
            assertThat(operator.postpone("a").delay()).isLessThan(Duration.ofSeconds(1));
        }

        assertThat(operator.postpone("a")).isEqualTo(Requeue.WITH_BACKOFF);
    }

    @Test
    void explainsWhatHasTriggeredEachReconciliation() {
        operator.startQueue();
        Explanation first = awaitExplanation("the operator started");
        assertThat(first.next())
                .isBetween(
                        operator.now().plus(Duration.ofMinutes(6)),
                        operator.now().plus(Duration.ofHours(1)));

        operator.advance(Duration.ofHours(1));
        awaitExplanation("a scheduled requeue was due");
        namespace.delete(ConfigMap.class, "a");
        awaitExplanation("ConfigMap a was deleted");
        operator.running().queue().triggerAll();
        awaitExplanation("a reconciliation was triggered");

        assertThat(sites.calls).hasSize(3);
    }

    @Test
    void backoffGrowsWithEachFailureAndStartsOverAfterASuccess() {
        sites.action = ResourceReconcilerTest::refuse;
        operator.startQueue();
        Duration backoff = SteppedOperator.FIRST_BACKOFF;
        awaitNextIn(backoff);
        operator.advance(backoff);
        awaitNextIn(backoff.multipliedBy(2));

        sites.action = site -> {};
        namespace.edit("a", "note: second");
        Instant earliestResync = operator.now().plus(Duration.ofMinutes(6));
        awaitExplanation(each -> each.next() instanceof Instant next && !next.isBefore(earliestResync));
        sites.action = ResourceReconcilerTest::refuse;
        namespace.edit("a", "note: third");

        awaitNextIn(backoff);
    }

    @Test
    void forgetsADeletedResourceInItsReportAndItsMetrics() {
        String uid = namespace.get(Site.class, "a").getMetadata().getUid();
        operator.startQueue();
        awaitExplanation("the operator started");
        TestServer.await("it is counted", () -> countedResources() == 1);
        assertThat(operator.running().report(namespace.key("a"), uid)).isPresent();
        assertThat(operator.running().report(namespace.key("a"), "other")).isEmpty();

        namespace.purge(Site.class, "a");

        TestServer.await("it is forgotten", () -> countedResources() == 0);
        assertThat(operator.running().report(namespace.key("a"), uid)).isEmpty();
    }

    @Test
    void recordsReconciliationsAsEventsOnRequest() {
        operator.settle("a");
        namespace.annotate("a", "davit.io/explain", "true");
        operator.startQueue();
        awaitExplanation("the operator started");

        namespace.edit("a", "note: second");
        namespace.awaitEvent("""
                Normal Reconciled Trigger: Site changed
                Decision: register called Sites.register
                Difference: ConfigMap a in data.note
                Decision: settings changed ConfigMap a""");

        sites.action = ResourceReconcilerTest::refuse;
        namespace.delete(ConfigMap.class, "a");
        namespace.awaitEvent("""
                Normal Reconciled Trigger: ConfigMap a was deleted
                Decision: nothing to write
                Waiting for: settings: the service refuses""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # metadata afterwards                                              | triggers
        uid: '1', generation: 1, resourceVersion: '2'                      | false
        uid: '1', generation: 2                                            | true
        uid: '1'                                                           | true
        uid: '2', generation: 1                                            | true
        uid: '1', generation: 1, labels: {a: b}                            | true
        uid: '1', generation: 1, annotations: {a: b}                       | true
        uid: '1', generation: 1, deletionTimestamp: '2026-01-01T00:00:00Z' | true
        """)
    void changeOfTheStatusAloneTriggersNothing(String metadata, boolean triggers) {
        Item after = object(Item.class, "main", "metadata: {" + metadata + "}");

        assertThat(EventMapper.triggersReconcile(new ObjectChange<>(resource(), after)))
                .isEqualTo(triggers);
    }

    private Explanation awaitExplanation(String trigger) {
        return awaitExplanation(each -> namespace.withoutName(each.trigger()).equals(trigger));
    }

    private void awaitNextIn(Duration delay) {
        awaitExplanation(each -> operator.now().plus(delay).equals(each.next()));
    }

    private Explanation awaitExplanation(Predicate<Explanation> condition) {
        Supplier<Optional<Explanation>> latest =
                () -> operator.running().explanations().find(namespace.key("a").toString());
        TestServer.await(
                "the reconciliation", () -> latest.get().filter(condition).isPresent());
        return latest.get().orElseThrow();
    }

    private double countedResources() {
        return operator.meters().find("davit.operator.resources").gauges().stream()
                .mapToDouble(Gauge::value)
                .sum();
    }

    private static void refuse(Site site) {
        throw new Waiting("Refused", "the service refuses");
    }
}
