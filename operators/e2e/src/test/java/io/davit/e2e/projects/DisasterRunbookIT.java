package io.davit.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the runbook for Davit's own control plane. {@code ClusterRecoveryIT} runs the others. */
@Tag("e2e")
class DisasterRunbookIT {

    private final Terminal terminal;
    private final Guide runbook;
    private @Nullable RunningCommand server;

    DisasterRunbookIT(@TempDir Path temp) throws IOException, InterruptedException {
        terminal = Checkout.newTerminal();
        terminal.run("cd " + temp);
        Guide page = Guide.readPage("runbook-disaster.md");
        runbook = new Guide(
                page.page(),
                page.markdown()
                        .replaceAll("(?m)^ {3}", "")
                        .replace("/mnt/backups", temp.resolve("backups").toString()));
    }

    @AfterEach
    void stopServer() throws IOException {
        if (server != null) {
            server.close();
            server = null;
        }
    }

    @Test
    void restoresANamespaceAndAServer() throws Exception {
        Guide preparation = runbook.section("Prepare");
        Files.writeString(terminal.directory().resolve("backups.yaml"), preparation.yamlContaining("kind: Backup"));
        List<String> commands = preparation.commands();
        run(commands.subList(0, 1));
        terminal.run("kubectl create namespace shop; kubectl create configmap prices -n shop");
        run(commands.subList(1, commands.size()));

        terminal.run("kubectl delete namespace shop");
        assertThat(run(runbook.section("Restore a namespace").commands())).contains("configmap/prices");

        stopServer();
        terminal.run("rm -r .davit");
        assertThat(run(runbook.section("Restore a server").commands())).contains("configmap/prices", "verified");
    }

    private String run(List<String> commands) throws Exception {
        StringBuilder output = new StringBuilder();
        for (String command : commands) {
            if (command.startsWith("./davit up")) {
                server = terminal.start(withDavit(command) + " --port 0");
                terminal.run(server.awaitLine("export KUBECONFIG="));
            } else {
                output.append(terminal.run(withDavit(command)));
            }
        }
        return output.toString();
    }

    private static String withDavit(String command) {
        return command.replace("./davit", Checkout.DAVIT_COMMAND);
    }
}
