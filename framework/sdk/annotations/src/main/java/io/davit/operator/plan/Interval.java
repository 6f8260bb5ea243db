package io.davit.operator.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses intervals such as {@code 30s}, {@code 10m} and {@code 1h}. */
final class Interval {

    private static final Pattern INTERVAL_PATTERN = Pattern.compile("([1-9][0-9]{0,8})([smhd])");

    private Interval() {}

    static Optional<Duration> parse(String text) {
        Matcher matcher = INTERVAL_PATTERN.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long amount = Long.parseLong(matcher.group(1));
        return Optional.of(
                switch (matcher.group(2)) {
                    case "s" -> Duration.ofSeconds(amount);
                    case "m" -> Duration.ofMinutes(amount);
                    case "h" -> Duration.ofHours(amount);
                    default -> Duration.ofDays(amount);
                });
    }
}
