package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.cli.CommandException;
import io.davit.operator.controller.Controller;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerNamesTest {

    private static final List<String> ALL =
            ControllerNames.known().stream().map(Controller::name).toList();

    @Test
    void aStarIsAll() {
        assertThat(chosen("*")).isEqualTo(ALL);
    }

    @Test
    void aMinusLeavesOneOut() {
        assertThat(chosen("*", "-garbage-collector-controller"))
                .hasSize(ALL.size() - 1)
                .doesNotContain("garbage-collector-controller");
    }

    @Test
    void namesAloneAreJustThose() {
        assertThat(chosen("namespace-controller")).containsExactly("namespace-controller");
        assertThat(chosen("-namespace-controller")).isEmpty();
        assertThat(chosen("")).isEmpty();
    }

    @Test
    void anUnknownNameIsRefusedWithTheKnownOnes() {
        assertThatThrownBy(() -> chosen("*", "-garbage"))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("--controllers: \"garbage\" is not in the list of known controllers: ")
                .hasMessageContaining("garbage-collector-controller");
    }

    private static List<String> chosen(String... names) {
        return ControllerNames.choose(List.of(names)).stream()
                .map(Controller::name)
                .toList();
    }
}
