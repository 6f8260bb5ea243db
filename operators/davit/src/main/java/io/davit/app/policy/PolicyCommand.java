package io.davit.app.policy;

import io.davit.patch.diff.FieldChangeFormatter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code davit policy}: evaluates, tests, imports and exports admission policies. */
@Command(
        name = "policy",
        description = "Checks manifests, clusters and audit logs against admission policies, and tests policies.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PolicyCheckCommand.class,
            PolicyTestCommand.class,
            PolicyScanCommand.class,
            PolicyReplayCommand.class,
            PolicyListCommand.class,
            PolicyImportCommand.class,
            PolicyExportCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class PolicyCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "missing subcommand: check, test, scan, replay, list, import or export");
    }

    /** Joins lines and escapes them for a terminal, because messages can contain user-supplied object content. */
    public static String joinAndEscape(List<String> lines) {
        FieldChangeFormatter terminal = new FieldChangeFormatter(System.out.charset());
        return lines.stream().map(terminal::escapeUnprintable).collect(Collectors.joining("\n", "", "\n"));
    }
}
