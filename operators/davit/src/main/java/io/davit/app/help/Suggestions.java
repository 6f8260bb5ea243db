package io.davit.app.help;

import io.davit.operator.plan.EditDistance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes usage errors, and suggests the command or option that a mistyped argument resembles. */
public final class Suggestions {

    private static final int MAX_EDIT_DISTANCE = 2;
    private static final int MAX_SUGGESTIONS = 3;

    private Suggestions() {}

    public static String describeUsageError(ParameterException problem) {
        String message = String.valueOf(problem.getMessage());
        if (!(problem instanceof UnmatchedArgumentException unmatched)
                || unmatched.getUnmatched().isEmpty()) {
            return message;
        }
        CommandSpec command = problem.getCommandLine().getCommandSpec();
        String argument = unmatched.getUnmatched().getFirst();
        if (argument.startsWith("-")) {
            Stream<String> options = command.options().stream()
                    .filter(option -> !option.hidden())
                    .flatMap(option -> Stream.of(option.names()));
            return message + suggestSimilar(argument.replaceFirst("=.*", ""), options);
        }
        return command.subcommands().isEmpty() ? message : unknownCommandMessage(command, argument);
    }

    static String unknownCommandMessage(CommandSpec parent, String name) {
        Stream<String> commands = parent.subcommands().entrySet().stream()
                .filter(each -> !each.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey);
        return "unknown command \"" + name + "\"" + suggestSimilar(name, commands);
    }

    private static String suggestSimilar(String typed, Stream<String> names) {
        int maxDistance = Math.min(MAX_EDIT_DISTANCE, typed.replace("-", "").length() / 2);
        List<String> closest = names.filter(
                        name -> name.startsWith(typed) || EditDistance.distance(typed, name) <= maxDistance)
                .sorted(Comparator.comparingInt(name -> EditDistance.distance(typed, name)))
                .limit(MAX_SUGGESTIONS)
                .toList();
        return closest.isEmpty() ? "" : "; did you mean " + String.join(" or ", closest) + "?";
    }
}
