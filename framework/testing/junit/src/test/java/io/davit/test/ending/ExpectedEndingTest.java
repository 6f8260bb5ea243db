package io.davit.test.ending;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpectedEndingTest {

    static Item configMap(String name, String color) {
        return new Item("ConfigMap", name, Map.of(".data.colour", color), false);
    }

    static Item loginSecret(String password) {
        return new Item("Secret", "login", Map.of(".data.password", password), true);
    }

    static Item databaseUser(String password) {
        return new Item("entry of Database.users", "login", Map.of("", password), false);
    }

    /** In a namespace of its own. */
    static Ending finalState(String runNamespace, Item... items) {
        return Ending.of(Arrays.asList(items), runNamespace);
    }

    @Test
    void acceptsAnIdenticalFinalState() {
        ExpectedEnding expected = new ExpectedEnding(
                finalState("run-1", configMap("sea", "blue of run-1"), loginSecret("a")),
                finalState("run-2", configMap("sea", "blue of run-2"), loginSecret("b")));
        assertThat(expected.differences(finalState("run-3", configMap("sea", "blue of run-3"), loginSecret("c"))))
                .isEmpty();
    }

    @Test
    void comparesRandomlyNamedObjectsByCount() {
        ExpectedEnding expected = new ExpectedEnding(
                finalState("run-1", configMap("sea-x", "blue")), finalState("run-2", configMap("sea-y", "blue")));
        assertThat(expected.differences(finalState("run-3", configMap("sea-z", "blue"))))
                .isEmpty();
        assertThat(expected.differences(finalState("run-3", configMap("sea-z", "blue"), configMap("sea-u", "blue"))))
                .containsExactly("ConfigMap: 2 instead of 1 (sea-z, sea-u)");
        assertThat(expected.differences(finalState("run-3", configMap("sea-z", "red"))))
                .containsExactly("one ConfigMap .data.colour: 'red' instead of 'blue'");
    }

    @Test
    void ignoresOnlyTheNamedFields() {
        Ending baseline = finalState("run-1", configMap("sea", "blue"));
        Ending other = finalState("run-2", configMap("sea", "red"));

        assertThat(new ExpectedEnding(baseline, baseline, List.of("data")).differences(other))
                .isEmpty();
        assertThat(new ExpectedEnding(baseline, baseline, List.of("data.colour")).differences(other))
                .isEmpty();
        assertThat(new ExpectedEnding(baseline, baseline, List.of("data.col")).differences(other))
                .hasSize(1);
    }

    @Test
    void reportsMissingObjects() {
        ExpectedEnding expected = new ExpectedEnding(
                finalState("run-1", configMap("sea", "blue")), finalState("run-2", configMap("sea", "blue")));
        assertThat(expected.differences(finalState("run-3"))).containsExactly("ConfigMap: 0 instead of 1");
        assertThat(expected.differences(finalState("run-3", configMap("sky", "blue"))))
                .containsExactly("ConfigMap sky instead of ConfigMap sea");
    }

    @Test
    void redactsSecrets() {
        ExpectedEnding expected =
                new ExpectedEnding(finalState("run-1", loginSecret("hush")), finalState("run-2", loginSecret("hush")));
        assertThat(expected.differences(finalState("run-3", loginSecret("quiet"))))
                .containsExactly("Secret login .data.password has a different value");
    }

    @Test
    void detectsMismatchBetweenCopiesOfARandomValue() {
        ExpectedEnding expected = new ExpectedEnding(
                finalState("run-1", loginSecret("a"), databaseUser("a")),
                finalState("run-2", loginSecret("b"), databaseUser("b")));
        assertThat(expected.differences(finalState("run-3", loginSecret("c"), databaseUser("c"))))
                .isEmpty();
        assertThat(expected.differences(finalState("run-3", loginSecret("c"), databaseUser("d"))))
                .containsExactly("Secret login .data.password and entry of Database.users login are no longer equal");
    }

    @Test
    void ignoresTimestamps() {
        ExpectedEnding expected = new ExpectedEnding(
                finalState("run-1", configMap("sea", "since 2026-01-01T10:00:00Z")),
                finalState("run-2", configMap("sea", "since 2026-01-01T10:00:00Z")));
        assertThat(expected.differences(finalState("run-3", configMap("sea", "since 2027-01-01T10:00:00.5Z"))))
                .isEmpty();
    }

    @Test
    void comparesBeanState() {
        Database database = new Database();
        Ending before = Ending.of(OutsideWorld.of(List.of(database)), "run");
        database.users.add("ann");
        database.users.add("ann");
        assertThat(Ending.of(OutsideWorld.of(List.of(database)), "run")
                        .without(before)
                        .items())
                .containsExactly(
                        new Item("entry of Database.users", "ann", Map.of(), false),
                        new Item("entry of Database.users", "ann", Map.of(), false));
    }

    static final class Database {

        final List<String> users = new ArrayList<>(List.of("root"));
        final Thread thread = Thread.currentThread();
    }
}
