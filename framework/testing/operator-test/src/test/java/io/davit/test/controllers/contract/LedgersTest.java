package io.davit.test.controllers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.test.OperatorTest;
import io.davit.test.TestCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@OperatorTest
class LedgersTest {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({
        LedgerOperators.Script.class,
        LedgerOperators.Parents.class,
        LedgerOperators.Capturing.class,
        LedgerOperators.Published.class,
        LedgerOperators.Standard.class,
        LedgerOperators.Exporting.class
    })
    static class Application {
        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    private final LedgerOperators.Script script;
    private TestCluster cluster;

    @Autowired
    LedgersTest(LedgerOperators.Script script) {
        this.script = script;
    }

    @BeforeEach
    void reset(TestCluster testCluster) {
        cluster = testCluster;
        script.calls.clear();
        script.work = () -> {};
    }

    @Test
    void callsExternalMethodOnlyWhenTheDerivedValueChanges() {
        apply("none", "cash", "1", "other,main");
        Ledger main = cluster.awaitReady(apply("parents", "main", "1", null));

        apply("none", "cash", "2", "other,main");
        cluster.awaitIdle();
        apply("none", "bank", "1", "main");
        cluster.await(ConfigMap.class, "main-bank");
        ConfigMap page = cluster.get(ConfigMap.class, "main-cash");
        apply("none", "cash", "2", "other");
        cluster.awaitDeleted(page);
        cluster.delete(main);
        cluster.awaitDeleted(main);

        assertThat(script.calls)
                .containsExactly("post main [cash]", "post main [bank, cash]", "post main [bank]", "close main [bank]");
    }

    @Test
    void referrerThatCannotBeReadAffectsOnlyItsTargetAndDeletesNothing() {
        apply("none", "loan", "1", "debts");
        Ledger debts = cluster.awaitReady(apply("parents", "debts", "1", null));

        apply("none", "loan", "1", "?");

        assertThat(cluster.awaitReason(debts, "Failed").getMessage()).contains("the parent is not a name");
        cluster.awaitReady(apply("parents", "unrelated", "1", null));
        assertThat(cluster.find(ConfigMap.class, "debts-loan")).isPresent();
        apply("none", "loan", "1", null);
        cluster.awaitReady(debts);
    }

    @Test
    void rejectsReferenceFunctionThatCapturesTheResource() {
        assertThat(cluster.awaitReason(apply("capturing", "captured", "1", null), "InvalidResult")
                        .getMessage())
                .contains("Capturing.children reads references with a function that captures a variable");
    }

    @Test
    void publishedStatusHasOnlyTheReportedConditions(@Autowired MeterRegistry meters) {
        apply("published", "sales", "1", null);
        awaitConditions("sales", "Audited=True Audited 1", "Posted=True Success 1");

        script.work = () -> {
            throw new Stalled("Closed", "the period is closed");
        };
        apply("published", "sales", "2", null);
        awaitConditions("sales", "Audited=True Audited 1", "Posted=False Stalled:Closed 2");
        cluster.awaitIdle();
        assertThat(cluster.get(Ledger.class, "sales").getStatus().observedGeneration())
                .isEqualTo(1);
        assertThat(meters.get("davit.operator.resources")
                        .tags("controller", "published", "state", "stalled", "reason", "Closed")
                        .gauge()
                        .value())
                .isEqualTo(1);
        Await.atMost(Duration.ofSeconds(30))
                .until(() -> cluster.list(Event.class).stream()
                        .anyMatch(it -> it.getMessage().contains("the period is closed")));

        script.work = () -> {};
        apply("published", "sales", "unaudited", null);
        awaitConditions("sales", "Posted=True Success 3");
        assertThat(cluster.get(Ledger.class, "sales").getStatus().observedGeneration())
                .isEqualTo(3);
    }

    @Test
    void omitsStandardConditionThatTheClassCannotRead() {
        script.work = () -> {
            throw new Waiting("Busy", "the bank is busy");
        };
        cluster.awaitReason(apply("standard", "costs", "1", null), "Busy");
        assertThat(conditionsOf("costs")).containsExactly("Ready=False Busy 1");

        script.work = () -> {};
        cluster.awaitReady(apply("standard", "costs", "2", null));
    }

    @Test
    void resourceThatMovesBackLosesTheStandardConditions() {
        cluster.awaitReady(apply("standard", "taxes", "1", null));

        apply("none", "taxes", "1", null);

        cluster.await(
                Ledger.class,
                "taxes",
                it -> describe(it).isEmpty()
                        && it.getMetadata().getAnnotations().isEmpty());
    }

    @Test
    void outcomeOfTaskIsThatOfItsCurrentRun() {
        cluster.awaitReady(export("1"));
        awaitExport("Success");

        script.work = () -> {
            throw new Waiting("Copying", "the export is at 40%");
        };
        export("2");
        awaitExport("Pending:Copying");

        script.work = () -> {
            throw new Stalled("Full", "the disk is full");
        };
        cluster.advance(Duration.ofMinutes(1));
        awaitExport("Stalled:Full");
    }

    private Book export(String request) {
        Book book = new Book();
        book.getMetadata().setName("book");
        book.getMetadata().setLabels(Map.of("for", "exporting"));
        book.getMetadata().setAnnotations(Map.of("example.com/export", request));
        return cluster.apply(book);
    }

    private void awaitExport(String outcome) {
        cluster.await(ConfigMap.class, "book", it -> outcome.equals(it.getData().get("export")));
    }

    private Ledger apply(String operator, String name, String value, @Nullable String parent) {
        Ledger ledger = new Ledger();
        ledger.getMetadata().setName(name);
        ledger.getMetadata().setLabels(Map.of("for", operator));
        ledger.setSpec(new Ledger.Spec(value, parent));
        return cluster.apply(ledger);
    }

    private void awaitConditions(String name, String... expected) {
        cluster.await(Ledger.class, name, it -> describe(it).equals(List.of(expected)));
    }

    private List<String> conditionsOf(String name) {
        return describe(cluster.get(Ledger.class, name));
    }

    private static List<String> describe(Ledger ledger) {
        return Stream.ofNullable(ledger.getStatus().conditions())
                .flatMap(List::stream)
                .map(it -> "%s=%s %s %d".formatted(it.type(), it.status(), it.reason(), it.observedGeneration()))
                .toList();
    }
}
