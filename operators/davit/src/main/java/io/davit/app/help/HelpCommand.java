package io.davit.app.help;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code davit help}: prints the complete usage help of a command. */
@Command(name = "help", description = "Describes a command and all of its options.", mixinStandardHelpOptions = true)
public final class HelpCommand implements Runnable {

    @Parameters(paramLabel = "COMMAND", description = "The command, such as up or snapshot save.")
    private List<String> commandPath = List.of();

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        CommandLine command = spec.root().commandLine();
        for (String name : commandPath) {
            CommandLine subcommand = command.getSubcommands().get(name);
            if (subcommand == null) {
                throw new ParameterException(
                        command, Suggestions.unknownCommandMessage(command.getCommandSpec(), name));
            }
            command = subcommand;
        }
        GroupedUsage.showAllOptions(command.getCommandSpec());
        command.usage(spec.commandLine().getOut());
    }
}
