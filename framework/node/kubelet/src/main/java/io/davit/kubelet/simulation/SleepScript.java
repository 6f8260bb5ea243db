package io.davit.kubelet.simulation;

import io.fabric8.kubernetes.api.model.Container;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The outcome of a command that only sleeps and exits, such as {@code sh -c "echo hello; sleep 5; exit 1"}.
 *
 * @param runTime how long it runs
 */
record SleepScript(Duration runTime, int exitCode) {

    private static final Pattern SHELL_PATTERN = Pattern.compile("(/(usr/)?bin/)?(ba|a|da)?sh");
    private static final Pattern SLEEP_PATTERN = Pattern.compile("(?:/bin/)?sleep (\\d{1,9})([smhd]?)");
    private static final Pattern EXIT_PATTERN = Pattern.compile("exit (\\d{1,3})");
    private static final Pattern INSTANT_COMMAND_PATTERN =
            Pattern.compile("(?:/bin/)?(true|:|date|hostname|pwd|echo( .*)?)");

    /** Analyzes a container's command; empty if it does anything else. */
    static Optional<SleepScript> of(Container container) {
        List<String> words = new ArrayList<>(container.getCommand());
        words.addAll(container.getArgs());
        if (words.isEmpty()) {
            return Optional.empty();
        }
        boolean shell = words.size() == 3
                && SHELL_PATTERN.matcher(words.getFirst()).matches()
                && words.get(1).matches("-e?c");
        return shell ? parse(words.get(2)) : parse(String.join(" ", words).replace(';', ' '));
    }

    private static Optional<SleepScript> parse(String script) {
        Duration time = Duration.ZERO;
        for (String line : script.split("\\s*(;|&&|\n)\\s*")) {
            String command = line.strip();
            Matcher sleep = SLEEP_PATTERN.matcher(command);
            Matcher exit = EXIT_PATTERN.matcher(command);
            if (sleep.matches()) {
                time = time.plus(parseDuration(Long.parseLong(sleep.group(1)), sleep.group(2)));
            } else if (exit.matches()) {
                return Optional.of(new SleepScript(time, Integer.parseInt(exit.group(1)) & 0xff));
            } else if (command.equals("false") || command.equals("/bin/false")) {
                return Optional.of(new SleepScript(time, 1));
            } else if (!command.isEmpty()
                    && !INSTANT_COMMAND_PATTERN.matcher(command).matches()) {
                return Optional.empty();
            }
        }
        return Optional.of(new SleepScript(time, 0));
    }

    private static Duration parseDuration(long amount, String unit) {
        return switch (unit) {
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            case "d" -> Duration.ofDays(amount);
            default -> Duration.ofSeconds(amount);
        };
    }
}
