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
 * Runs the section "Try it" of each product's overview. A command must succeed, unless a comment before its block says
 * otherwise. A text block is the output of the previous command, with {@code …} for omissions.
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
                List<String> commands = COMMAND_PATTERN
                        .matcher(block.markdown())
                        .results()
                        .map(MatchResult::group)
                        .toList();
                for (String command : commands.subList(0, commands.size() - 1)) {
                    terminal.run(command);
                }
                output = switch (block.comment()) {
                    case "The last command keeps running." -> start(terminal, commands.getLast());
                    case "The last command fails." -> terminal.run("! " + commands.getLast());
                    default -> terminal.run(commands.getLast());
                };
            }
        }
    }

    private String start(Terminal terminal, String command) throws Exception {
        RunningCommand process = terminal.start(command.replace("./davit up", "./davit up --port 0"));
        runningCommands.add(process);
        boolean isCluster = runningCommands.size() == 1;
        return isCluster ? terminal.run(process.awaitLine("export KUBECONFIG=")) : "";
    }
}
