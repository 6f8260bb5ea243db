package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.Checkout;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same requests to kube-apiserver and to Davit with {@code src/test/python/apidiff}. {@code -Ddavit.apidiff} replaces its
 * options; {@code --count 0} runs every mutation.
 */
@Tag("e2e")
class ApiServerComparisonIT {

    private static final String APIDIFF_COMMAND = "python3 -B operators/e2e/src/test/python/apidiff";

    private static final String CONTROLLERS_FLAG = "--controllers=serviceaccount-controller";

    @Test
    void respondsAsKubeApiserverDoes(@TempDir Path temp) throws Exception {
        Terminal terminal = Checkout.newTerminal();
        String controlPlane = Checkout.scriptPath("control-plane");
        Path reference = temp.resolve("kubernetes");
        String kubeconfig = quote(temp.resolve("kubeconfig"));
        try (RunningCommand _ =
                terminal.start("%s up --in-memory --port 0 --nodes 0 --no-console %s --data %s --kubeconfig %s"
                        .formatted(
                                Checkout.DAVIT_COMMAND, CONTROLLERS_FLAG, quote(temp.resolve("davit")), kubeconfig))) {
            terminal.run("CONTROLLER_FLAGS=%s %s up %s --feature-gates \"$(%s --feature-gates)\""
                    .formatted(CONTROLLERS_FLAG, controlPlane, quote(reference), APIDIFF_COMMAND));
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> terminal.run(
                            "test -s %1$s && kubectl --kubeconfig %1$s get --raw /readyz".formatted(kubeconfig)));

            String options = System.getProperty("davit.apidiff", "--count 1500");
            assertThat(terminal.run(String.join(
                            " ", APIDIFF_COMMAND, quote(reference.resolve("kubeconfig")), kubeconfig, options)))
                    .containsPattern("(?m)^0 of [1-9]\\d* requests differ");
        } finally {
            terminal.run(controlPlane + " down " + quote(reference));
        }
    }
}
