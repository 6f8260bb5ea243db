package io.davit.app.cli;

import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses duration flags in the format of Kubernetes components, such as {@code 1h30m}, or with days, such as {@code 7d}. */
public final class DurationFlag {

    private DurationFlag() {}

    /** @throws CommandException if the value is not a duration, or is negative */
    public static Duration parse(String flag, String text) {
        return parseAtLeast(Duration.ZERO, flag, text, CommandException::new);
    }

    /** @throws CommandException if the value is not a positive duration */
    public static Duration parsePositive(String flag, String text) {
        return parseAtLeast(Duration.ofNanos(1), flag, text, CommandException::new);
    }

    /** @throws ParameterException if the value is not a duration, or is less than the minimum */
    public static Duration parse(CommandSpec spec, String flag, String text, Duration min) {
        return parseAtLeast(min, flag, text, message -> new ParameterException(spec.commandLine(), message));
    }

    private static Duration parseAtLeast(
            Duration min, String flag, String text, Function<String, RuntimeException> failure) {
        try {
            Duration duration = Durations.parseWithDays(text);
            if (duration.compareTo(min) >= 0) {
                return duration;
            }
        } catch (UnreadableException e) {
            // reported below
        }
        throw failure.apply(flag + " must be a duration such as 30s, 12h or 7d, not " + text);
    }
}
