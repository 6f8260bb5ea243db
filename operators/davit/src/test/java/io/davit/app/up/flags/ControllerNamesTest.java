package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.cli.CommandException;
import io.davit.operator.controller.Controller;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerNamesTest {

    private static final List<String> ALL = ControllerNames.availableControllers().stream()
            .map(Controller::name)
            .toList();

    @Test
    void aStarEnablesAllControllers() {
        assertThat(selected("*")).isEqualTo(ALL);
    }

    @Test
    void aMinusDisablesAController() {
        assertThat(selected("*", "-garbage-collector-controller"))
                .hasSize(ALL.size() - 1)
                .doesNotContain("garbage-collector-controller");
    }

    @Test
    void plainNamesEnableOnlyThoseControllers() {
        assertThat(selected("namespace-controller")).containsExactly("namespace-controller");
        assertThat(selected("-namespace-controller")).isEmpty();
        assertThat(selected("")).isEmpty();
    }

    @Test
    void anUnknownNameIsRejectedWithTheKnownOnes() {
        assertThatThrownBy(() -> selected("*", "-garbage"))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("--controllers: \"garbage\" is not in the list of known controllers: ")
                .hasMessageContaining("garbage-collector-controller");
    }

    private static List<String> selected(String... names) {
        return ControllerNames.selectControllers(List.of(names)).stream()
                .map(Controller::name)
                .toList();
    }
}
