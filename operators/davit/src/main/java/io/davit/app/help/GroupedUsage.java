package io.davit.app.help;

import io.davit.app.help.OptionGroup.Heading;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Usage help for a command with many options: {@code --help} lists the common ones, and {@code davit help COMMAND} adds
 * each {@link OptionGroup}.
 */
public final class GroupedUsage implements IModelTransformer {

    @Override
    public CommandSpec transform(CommandSpec command) {
        command.usageMessage()
                .abbreviateSynopsis(true)
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, GroupedUsage::renderCommonOptions);
        return command;
    }

    /** Makes the command's usage help list all of its options. */
    static void showAllOptions(CommandSpec command) {
        if (command.modelTransformer() instanceof GroupedUsage) {
            command.usageMessage()
                    .sectionMap()
                    .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, GroupedUsage::renderAllOptions);
        }
    }

    private static String renderCommonOptions(Help help) {
        return formatOptions(help, Optional.empty())
                + "%nRun \"davit help %s\" for all options."
                        .formatted(help.commandSpec().name())
                + System.lineSeparator();
    }

    private static String renderAllOptions(Help help) {
        StringBuilder text = new StringBuilder(formatOptions(help, Optional.empty()));
        for (Heading heading : Heading.values()) {
            text.append("%n%s:%n".formatted(heading.title())).append(formatOptions(help, Optional.of(heading)));
        }
        return text.toString();
    }

    private static String formatOptions(Help help, Optional<Heading> heading) {
        List<OptionSpec> options = help.commandSpec().options().stream()
                .filter(option -> !option.hidden() && findHeading(option).equals(heading))
                .toList();
        return help.optionListExcludingGroups(options);
    }

    private static Optional<Heading> findHeading(OptionSpec option) {
        return option.userObject() instanceof Field field
                ? Optional.ofNullable(field.getAnnotation(OptionGroup.class))
                        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(OptionGroup.class)))
                        .map(OptionGroup::value)
                : Optional.empty();
    }
}
