package io.davit.test.ending;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExpectedEndingTest {

    static Item map(String name, String color) {
        return new Item("ConfigMap", name, Map.of(".data.colour", color), false);
    }

    static Item login(String password) {
        return new Item("Secret", "login", Map.of(".data.password", password), true);
    }

    static Item user(String password) {
        return new Item("entry of Database.users", "login", Map.of("", password), false);
    }

    /** In a namespace of its own. */
    static Ending end(String homeNamespace, Item... items) {
        return Ending.of(Arrays.asList(items), homeNamespace);
    }

    @Test
    void acceptsAnIdenticalFinalState() {
        ExpectedEnding expected = new ExpectedEnding(
                end("run-1", map("sea", "blue of run-1"), login("a")),
                end("run-2", map("sea", "blue of run-2"), login("b")));
        assertThat(expected.differences(end("run-3", map("sea", "blue of run-3"), login("c"))))
                .isEmpty();
    }

    @Test
    void countsObjectsWithRandomNames() {
        ExpectedEnding expected =
                new ExpectedEnding(end("run-1", map("sea-x", "blue")), end("run-2", map("sea-y", "blue")));
        assertThat(expected.differences(end("run-3", map("sea-z", "blue")))).isEmpty();
        assertThat(expected.differences(end("run-3", map("sea-z", "blue"), map("sea-u", "blue"))))
                .containsExactly("ConfigMap: 2 instead of 1 (sea-z, sea-u)");
        assertThat(expected.differences(end("run-3", map("sea-z", "red"))))
                .containsExactly("one ConfigMap .data.colour: 'red' instead of 'blue'");
    }

    @Test
    void ignoresOnlyTheNamedFields() {
        Ending defaultValue = end("run-1", map("sea", "blue"));
        Ending other = end("run-2", map("sea", "red"));

        assertThat(new ExpectedEnding(defaultValue, defaultValue, List.of("data")).differences(other))
                .isEmpty();
        assertThat(new ExpectedEnding(defaultValue, defaultValue, List.of("data.colour")).differences(other))
                .isEmpty();
        assertThat(new ExpectedEnding(defaultValue, defaultValue, List.of("data.col")).differences(other))
                .hasSize(1);
    }

    @Test
    void reportsMissingObjects() {
        ExpectedEnding expected =
                new ExpectedEnding(end("run-1", map("sea", "blue")), end("run-2", map("sea", "blue")));
        assertThat(expected.differences(end("run-3"))).containsExactly("ConfigMap: 0 instead of 1");
        assertThat(expected.differences(end("run-3", map("sky", "blue"))))
                .containsExactly("ConfigMap sky instead of ConfigMap sea");
    }

    @Test
    void redactsSecrets() {
        ExpectedEnding expected = new ExpectedEnding(end("run-1", login("hush")), end("run-2", login("hush")));
        assertThat(expected.differences(end("run-3", login("quiet"))))
                .containsExactly("Secret login .data.password has a different value");
    }

    @Test
    void detectsEqualValuesThatDiverge() {
        ExpectedEnding expected =
                new ExpectedEnding(end("run-1", login("a"), user("a")), end("run-2", login("b"), user("b")));
        assertThat(expected.differences(end("run-3", login("c"), user("c")))).isEmpty();
        assertThat(expected.differences(end("run-3", login("c"), user("d"))))
                .containsExactly("Secret login .data.password and entry of Database.users login are no longer equal");
    }

    @Test
    void ignoresTimes() {
        ExpectedEnding expected = new ExpectedEnding(
                end("run-1", map("sea", "since 2026-01-01T10:00:00Z")),
                end("run-2", map("sea", "since 2026-01-01T10:00:00Z")));
        assertThat(expected.differences(end("run-3", map("sea", "since 2027-01-01T10:00:00.5Z"))))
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
