package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.app.cli.CommandException;
import io.davit.operator.controller.Controller;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerNamesTest {

    private static final List<String> ALL_CONTROLLER_NAMES = ControllerNames.availableControllers().stream()
            .map(Controller::name)
            .toList();

    @Test
    void wildcardEnablesAllControllers() {
        assertThat(selectedNames("*")).isEqualTo(ALL_CONTROLLER_NAMES);
    }

    @Test
    void minusPrefixDisablesController() {
        assertThat(selectedNames("*", "-garbage-collector-controller"))
                .hasSize(ALL_CONTROLLER_NAMES.size() - 1)
                .doesNotContain("garbage-collector-controller");
    }

    @Test
    void plainNamesEnableOnlyThoseControllers() {
        assertThat(selectedNames("namespace-controller")).containsExactly("namespace-controller");
        assertThat(selectedNames("-namespace-controller")).isEmpty();
        assertThat(selectedNames("")).isEmpty();
    }

    @Test
    void rejectsUnknownControllerAndListsValidNames() {
        assertThatThrownBy(() -> selectedNames("*", "-garbage"))
                .isInstanceOf(CommandException.class)
                .hasMessageStartingWith("--controllers: \"garbage\" is not in the list of known controllers: ")
                .hasMessageContaining("garbage-collector-controller");
    }

    private static List<String> selectedNames(String... names) {
        return ControllerNames.selectControllers(List.of(names)).stream()
                .map(Controller::name)
                .toList();
    }
}
