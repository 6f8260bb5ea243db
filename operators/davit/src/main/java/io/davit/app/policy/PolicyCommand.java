package io.davit.app.policy;

import io.davit.app.history.ChangeLines;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit policy}: admission policies, and what they say about objects. */
@Command(
        name = "policy",
        description = "Checks manifests, clusters and audit logs with admission policies, and tests these.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PolicyCheckCommand.class,
            PolicyTestCommand.class,
            PolicyScanCommand.class,
            PolicyReplayCommand.class,
            PolicyListCommand.class,
            PolicyExportCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class PolicyCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "say what to do: check, test, scan, replay, list or export");
    }

    /** Lines for a terminal: messages hold what users wrote into their objects. */
    public static String printable(List<String> lines) {
        ChangeLines terminal = new ChangeLines(System.out.charset());
        return lines.stream().map(terminal::printable).collect(Collectors.joining("\n", "", "\n"));
    }
}
