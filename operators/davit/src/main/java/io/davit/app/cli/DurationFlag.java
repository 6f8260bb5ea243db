package io.davit.app.cli;

import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses duration flags in the format of Kubernetes components, such as {@code 90s} or {@code 1h30m}. */
public final class DurationFlag {

    private static final Duration MIN_POSITIVE_DURATION = Duration.ofNanos(1);
    private static final Pattern DAYS_PATTERN = Pattern.compile("([1-9][0-9]{0,4})d");

    private DurationFlag() {}

    /**
     * @throws CommandException if the value is not a duration, or is negative
     */
    public static Duration parse(String flag, String text) {
        return parseAtLeast(Duration.ZERO, flag, text);
    }

    /**
     * @throws CommandException if the value is not a positive duration
     */
    public static Duration parsePositive(String flag, String text) {
        return parseAtLeast(MIN_POSITIVE_DURATION, flag, text);
    }

    /** Parses a duration in kube-apiserver's format, such as {@code 1h0m0s}, or in days. */
    public static Duration parseWithDays(CommandSpec spec, String option, String text, Duration min) {
        try {
            Duration duration = Durations.parse(text);
            if (duration.compareTo(min) >= 0) {
                return duration;
            }
        } catch (UnreadableException e) {
            // days are a Davit extension
        }
        Matcher days = DAYS_PATTERN.matcher(text);
        if (!days.matches()) {
            throw new ParameterException(
                    spec.commandLine(), option + " must be a duration such as 30m, 12h or 7d, not " + text);
        }
        return Duration.ofDays(Long.parseLong(days.group(1)));
    }

    private static Duration parseAtLeast(Duration min, String flag, String text) {
        try {
            Duration duration = Durations.parse(text);
            if (duration.compareTo(min) >= 0) {
                return duration;
            }
        } catch (UnreadableException e) {
            // reported below
        }
        throw new CommandException(flag + " must be a duration such as 30s or 5m, not " + text);
    }
}
