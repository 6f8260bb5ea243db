package io.davit.docs.reference;

import io.davit.app.Davit;
import io.davit.app.backup.RepositoryOption;
import io.davit.generator.reference.MarkdownText;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands of {@code davit}, as picocli knows them. */
final class CommandReference {

    private static final List<OptionSpec> LOCATION_FLAGS =
            CommandSpec.forAnnotatedObject(new RepositoryOption()).options();

    private CommandReference() {}

    static String render() throws ReflectiveOperationException {
        Method all = Davit.class.getDeclaredMethod("commandLine", String[].class);
        all.setAccessible(true);
        CommandSpec davit = ((CommandLine) all.invoke(null, (Object) new String[0])).getCommandSpec();
        return "Every command takes `--help`. Unless it says otherwise, the exit code is 0 for success, 1 for a failure and 2 for a wrong command line.\n\n"
                + renderSections(davit, "##")
                + "## Location flags\n\nThese flags select a backup location and its key.\n\n"
                + renderArguments(LOCATION_FLAGS.stream());
    }

    private static String renderSections(CommandSpec parent, String headingPrefix) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(command -> renderSection(command, headingPrefix) + renderSections(command, headingPrefix + "#"))
                .collect(Collectors.joining());
    }

    private static String renderSection(CommandSpec command, String headingPrefix) {
        Set<String> shared =
                LOCATION_FLAGS.stream().map(OptionSpec::longestName).collect(Collectors.toSet());
        boolean takesLocation = command.optionsMap().keySet().containsAll(shared);
        Stream<ArgSpec> arguments = Stream.concat(
                command.positionalParameters().stream(),
                command.options().stream()
                        .filter(option -> !option.usageHelp() && !option.versionHelp())
                        .filter(option -> !takesLocation || !shared.contains(option.longestName())));
        String footer = String.join("\n", command.usageMessage().footer()).strip();
        return "%s %s\n\n%s\n\n%s%s"
                .formatted(
                        headingPrefix,
                        command.qualifiedName(),
                        MarkdownText.escape(
                                        String.join(" ", command.usageMessage().description()))
                                + (takesLocation ? " It takes the [location flags](#location-flags)." : ""),
                        renderArguments(arguments),
                        footer.isEmpty() ? "" : "```\n" + footer + "\n```\n\n");
    }

    private static String renderArguments(Stream<? extends ArgSpec> arguments) {
        return MarkdownText.table(
                List.of("Argument", "Meaning"),
                arguments
                        .filter(argument -> !argument.hidden())
                        .map(argument -> List.of(
                                MarkdownText.code(formatUsage(argument)),
                                (argument.isOption() && argument.required() && argument.group() == null
                                                ? "Required. "
                                                : "")
                                        + MarkdownText.escape(String.join(" ", argument.description())))));
    }

    private static String formatUsage(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
        }
        String label = argument.paramLabel() + (argument.isMultiValue() ? "…" : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }
}
