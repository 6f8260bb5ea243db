package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.Shell.CommandIo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Commands that print or filter text. */
final class TextCommands {

    private static final Pattern COUNT_OPTION_PATTERN = Pattern.compile("-(n|c)?\\s?\\+?(\\d{1,9})(\\s|$)");

    private static final Pattern FORMAT_SPECIFIER_PATTERN = Pattern.compile("%([-0]?\\d*)([sd%])");

    private TextCommands() {}

    static int echo(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        int from = 0;
        boolean newline = true;
        boolean escapes = false;
        while (from < arguments.size() && arguments.get(from).matches("-[neE]+")) {
            newline &= !arguments.get(from).contains("n");
            escapes |= arguments.get(from).contains("e");
            from++;
        }
        String text = String.join(" ", arguments.subList(from, arguments.size()));
        io.out().write(((escapes ? unescape(text) : text) + (newline ? "\n" : "")).getBytes(StandardCharsets.UTF_8));
        return 0;
    }

    private static String unescape(String text) {
        return text.replace("\\n", "\n")
                .replace("\\t", "\t")
                .replace("\\r", "\r")
                .replace("\\\\", "\\");
    }

    static int printf(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        if (arguments.isEmpty()) {
            io.printError("printf: usage: printf FORMAT [ARGUMENT]...");
            return 2;
        }
        Matcher matcher = FORMAT_SPECIFIER_PATTERN.matcher(unescape(arguments.getFirst()));
        StringBuilder text = new StringBuilder();
        int next = 1;
        while (matcher.find()) {
            boolean percent = matcher.group(2).equals("%");
            String value = percent ? "%" : next < arguments.size() ? arguments.get(next++) : "";
            matcher.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        matcher.appendTail(text);
        io.out().write(text.toString().getBytes(StandardCharsets.UTF_8));
        return 0;
    }

    /** Implements {@code head} and {@code tail}. */
    static int headOrTail(Shell shell, List<String> arguments, CommandIo io, boolean first) throws IOException {
        Matcher desired = COUNT_OPTION_PATTERN.matcher(String.join(" ", arguments) + " ");
        boolean specified = desired.find();
        int count = specified ? Integer.parseInt(desired.group(2)) : 10;
        boolean bytes = specified && "c".equals(desired.group(1));
        List<String> files = arguments.stream()
                .filter(each -> !each.startsWith("-") && !each.matches("\\+?\\d+"))
                .toList();
        byte[] all = Commands.readInput(shell, files, io);
        if (bytes && desired.group().contains("+")) {
            io.out().write(all, Math.min(count - 1, all.length), Math.max(0, all.length - count + 1));
        } else if (bytes) {
            int length = Math.min(count, all.length);
            io.out().write(all, first ? 0 : all.length - length, length);
        } else {
            List<String> lines = new String(all, StandardCharsets.UTF_8).lines().toList();
            int length = Math.min(count, lines.size());
            int from = first ? 0 : lines.size() - length;
            for (String line : lines.subList(from, from + length)) {
                io.print(line);
            }
        }
        return 0;
    }

    static int grep(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        String options = String.join(
                "", arguments.stream().filter(each -> each.startsWith("-")).toList());
        List<String> words =
                arguments.stream().filter(each -> !each.startsWith("-")).toList();
        if (words.isEmpty()) {
            io.printError("grep: usage: grep [-iqvc] TEXT [FILE]...");
            return 2;
        }
        boolean anyCase = options.contains("i");
        String word = anyCase ? words.getFirst().toLowerCase(Locale.ROOT) : words.getFirst();
        List<String> found = new String(
                        Commands.readInput(shell, words.subList(1, words.size()), io), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> matches(anyCase ? line.toLowerCase(Locale.ROOT) : line, word) != options.contains("v"))
                .toList();
        if (options.contains("c")) {
            io.print(Integer.toString(found.size()));
        } else if (!options.contains("q")) {
            for (String line : found) {
                io.print(line);
            }
        }
        return found.isEmpty() ? 1 : 0;
    }

    /**
     * Returns whether a line matches. The only supported regular expression features are the anchors {@code ^} and
     * {@code $}.
     */
    private static boolean matches(String line, String word) {
        if (word.startsWith("^")) {
            return line.startsWith(word.substring(1));
        }
        return word.endsWith("$") ? line.endsWith(word.substring(0, word.length() - 1)) : line.contains(word);
    }

    static int wc(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        byte[] all = Commands.readInput(shell, arguments, io);
        String text = new String(all, StandardCharsets.UTF_8);
        long lines = text.chars().filter(c -> c == '\n').count();
        long words = text.isBlank() ? 0 : text.strip().split("\\s+").length;
        return Commands.printAndSucceed(
                io,
                arguments.contains("-l")
                        ? Long.toString(lines)
                        : arguments.contains("-c")
                                ? Integer.toString(all.length)
                                : arguments.contains("-w")
                                        ? Long.toString(words)
                                        : "%7d %7d %7d".formatted(lines, words, all.length));
    }

    static int seq(Shell shell, List<String> arguments, CommandIo io) throws IOException {
        int last = Commands.parseNumber(arguments.isEmpty() ? "" : arguments.getLast());
        for (int i = arguments.size() > 1 ? Commands.parseNumber(arguments.getFirst()) : 1; i <= last; i++) {
            io.print(Integer.toString(i));
        }
        return 0;
    }
}
