package io.davit.test.ending;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunHistoryTest {

    private static Item item(String group, String name, String path, Object value) {
        return new Item(group, name, Map.of(path, value.toString()), group.equals("Secret"));
    }

    /** Returns what is reported for a run that takes the usual steps, and then further ones. */
    private static List<String> reportedSteps(Consumer<RunHistory> baseline, Consumer<RunHistory> extraSteps) {
        return recordHistory(baseline.andThen(extraSteps))
                .beyond(recordHistory(baseline), recordHistory(baseline))
                .stream()
                .map(Object::toString)
                .toList();
    }

    private static RunHistory.Snapshot recordHistory(Consumer<RunHistory> steps) {
        RunHistory history = new RunHistory();
        steps.accept(history);
        return history.snapshot();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Secret", "ConfigMap"})
    void reportsRandomValueRegeneratedMoreOftenThanInBaseline(String kind) {
        Consumer<RunHistory> generate = run -> run.written(item(kind, "db", ".data.key", UUID.randomUUID()), "");

        assertThat(reportedSteps(generate.andThen(generate), run -> {})).isEmpty();
        assertThat(reportedSteps(generate.andThen(generate), generate))
                .containsExactly(kind + " db .data.key was replaced");
    }

    @Test
    void acceptsExtraUpdateOfDeterministicValue() {
        assertThat(reportedSteps(
                        run -> run.written(item("ConfigMap", "db", ".data.peers", 1), ""),
                        run -> run.written(item("ConfigMap", "db", ".data.peers", 2), "")))
                .isEmpty();
    }

    @Test
    void reportsADeletionOnlyIfTheObjectIsRecreated() {
        Item claim = item("PersistentVolumeClaim", "data-a", ".spec.volumeMode", "Block");
        Consumer<RunHistory> create = run -> run.written(claim, "data-");
        Consumer<RunHistory> delete = run -> run.deleted(claim.group(), claim.name());

        assertThat(reportedSteps(
                        create,
                        delete.andThen(run -> run.written(
                                item(claim.group(), "data-a", ".metadata.deletionTimestamp", "set"), "data-"))))
                .isEmpty();
        assertThat(reportedSteps(create, delete.andThen(run -> run.exists(claim))))
                .containsExactly("PersistentVolumeClaim data-a was deleted and created again");
        assertThat(reportedSteps(
                        create,
                        delete.andThen(run ->
                                run.written(item(claim.group(), "data-b", ".spec.volumeMode", "Block"), "data-"))))
                .hasSize(1);
    }

    @Test
    void reportsAStatefulSetThatShrinks() {
        assertThat(reportedSteps(
                        run -> run.written(item("StatefulSet", "db", ".spec.replicas", 3), ""),
                        run -> run.written(item("StatefulSet", "db", ".spec.replicas", 1), "")))
                .containsExactly("StatefulSet db .spec.replicas was reduced");
    }

    @Test
    void reportsExternalValueReplacedAfterATestStep() {
        Supplier<List<Item>> vault = () -> List.of(item("entry of Vault.keys", "db", "", UUID.randomUUID()));

        assertThat(reportedSteps(run -> run.outside(vault.get(), false), run -> run.outside(vault.get(), false)))
                .isEmpty();
        assertThat(reportedSteps(run -> run.outside(vault.get(), true), run -> run.outside(vault.get(), false)))
                .containsExactly("entry of Vault.keys db was replaced");
    }

    @Test
    void allowsAsManyExternalRemovalsAsTheBaseline() {
        Consumer<RunHistory> openAndClose = run -> {
            run.outside(List.of(item("entry of Bank.accounts", UUID.randomUUID().toString(), "", "shop")), false);
            run.outside(List.of(), false);
        };

        assertThat(reportedSteps(openAndClose, run -> {})).isEmpty();
        assertThat(reportedSteps(openAndClose, openAndClose)).isNotEmpty();
    }
}
