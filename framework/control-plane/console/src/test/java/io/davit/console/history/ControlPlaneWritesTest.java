package io.davit.console.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.apiserver.security.StaticToken;
import io.davit.registry.request.Caller;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneWritesTest {

    private final ControlPlaneWrites writes = new ControlPlaneWrites(List.of(
            new StaticToken("a", Caller.of("operators")).asInProcess(), new StaticToken("b", Caller.of("davit-ci"))));

    @ParameterizedTest
    @CsvSource({
        "operators, true",
        "system:kube-scheduler, true",
        "system:node:worker, true",
        "davit-ci, false",
        "system:kube-admin, false"
    })
    void aNameThatResemblesAControllersIsStillAUsers(String user, boolean isController) {
        assertThat(writes.isControllerUser(user)).isEqualTo(isController);
    }
}
