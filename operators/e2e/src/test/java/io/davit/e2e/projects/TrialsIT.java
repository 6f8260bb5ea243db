package io.davit.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the section "Try it" of each product's overview. A command must succeed unless its comment is {@code fails} or
 * {@code keeps running}. A text block is the output of the previous command, with {@code …} for omissions.
 */
@Tag("e2e")
class TrialsIT {

    /** A line, with its here-document if it has one. */
    private static final Pattern COMMAND_PATTERN = Pattern.compile(".*<<EOF(?s:.*?)\nEOF|.+");

    private final List<RunningCommand> runningCommands = new ArrayList<>();

    @TempDir
    Path temp;

    @AfterEach
    void stop() throws IOException {
        for (RunningCommand process : runningCommands.reversed()) {
            process.close();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operator-sdk.md",
                "control-plane.md",
                "backup-overview.md",
                "autoscaling-overview.md",
                "policies-overview.md"
            })
    void tryItCommandsPrintDocumentedOutput(String page) throws Exception {
        Terminal terminal = Checkout.newProjectTerminal(temp);
        terminal.run("export PATH=" + terminal.getEnv("JAVA_HOME") + "/bin:" + terminal.getEnv("PATH"));
        for (String directory : List.of("crds", "operators")) {
            Files.createSymbolicLink(terminal.directory().resolve(directory), Checkout.ROOT.resolve(directory));
        }
        List<Guide.CodeBlock> blocks = Guide.readPage(page).section("Try it").blocks();
        assertThat(blocks).extracting(Guide.CodeBlock::language).containsOnly("sh", "text");

        String output = "";
        for (Guide.CodeBlock block : blocks) {
            if (block.language().equals("text")) {
                assertThat(output).contains(block.markdown().strip().split("\\s*…\\s*", -1));
            } else {
                for (MatchResult command :
                        COMMAND_PATTERN.matcher(block.markdown()).results().toList()) {
                    output = run(terminal, command.group());
                }
            }
        }
    }

    private String run(Terminal terminal, String command) throws Exception {
        if (!command.endsWith("# keeps running")) {
            return terminal.run(command.contains("# fails") ? "! " + command : command);
        }
        RunningCommand process = terminal.start(command.replace("./davit up", "./davit up --port 0"));
        runningCommands.add(process);
        boolean isCluster = runningCommands.size() == 1;
        return isCluster ? terminal.run(process.awaitLine("export KUBECONFIG=")) : "";
    }
}
