package io.davit.kubelet.simulation.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands a command's words into arguments: quotes, variables, {@code $(…)}, {@code $((…))}, {@code ~} and {@code *}.
 */
final class WordExpansion {

    private static final Pattern VARIABLE_PATTERN = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*|[0-9?$#@*!]");
    private static final Pattern BRACED_VARIABLE_PATTERN =
            Pattern.compile("([A-Za-z_][A-Za-z0-9_]*|[0-9?#@*])(?::?([-=+?])(.*))?", Pattern.DOTALL);

    private final Shell shell;
    private final List<String> fields = new ArrayList<>();
    private final StringBuilder currentField = new StringBuilder();
    private boolean fieldStarted;
    private boolean hasGlob;

    private WordExpansion(Shell shell) {
        this.shell = shell;
    }

    static List<String> expand(Shell shell, List<String> words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>();
        for (String word : words) {
            WordExpansion expansion = new WordExpansion(shell);
            expansion.expandWord(word, false);
            expansion.finishField();
            all.addAll(expansion.fields);
        }
        return all;
    }

    /** Expands a word into a single argument, without field splitting. */
    static String expandWithoutSplitting(Shell shell, String word) throws IOException, InterruptedException {
        WordExpansion expansion = new WordExpansion(shell);
        expansion.expandWord(word, true);
        return expansion.currentField.toString();
    }

    private void finishField() {
        if (!fieldStarted) {
            return;
        }
        String done = currentField.toString();
        List<String> files = hasGlob ? shell.expandGlob(done) : List.of();
        if (files.isEmpty()) {
            fields.add(done);
        } else {
            fields.addAll(files);
        }
        currentField.setLength(0);
        fieldStarted = false;
        hasGlob = false;
    }

    private void appendText(String text) {
        currentField.append(text);
        fieldStarted = true;
    }

    /** Appends the result of an expansion. Outside quotes, blanks split it into separate arguments. */
    private void appendExpansion(String text, boolean noSplitting) {
        if (noSplitting) {
            appendText(text);
            return;
        }
        for (int i = 0; i < text.length(); i++) {
            if (Character.isWhitespace(text.charAt(i))) {
                finishField();
            } else {
                appendText(text.substring(i, i + 1));
            }
        }
    }

    private void expandWord(String word, boolean noSplitting) throws IOException, InterruptedException {
        if (word.equals("~") || word.startsWith("~/")) {
            appendText(shell.getVariable("HOME"));
            expandWord(word.substring(1), noSplitting);
            return;
        }
        int i = 0;
        while (i < word.length()) {
            char c = word.charAt(i);
            if (c == '\'') {
                int end = ShellParser.findQuoteEnd(word, i, c);
                appendText(word.substring(i + 1, end - 1));
                i = end;
            } else if (c == '"') {
                int end = findDoubleQuoteEnd(word, i);
                appendText("");
                expandQuoted(word.substring(i + 1, end - 1));
                i = end;
            } else if (c == '\\' && i + 1 < word.length()) {
                appendText(word.charAt(i + 1) == '\n' ? "" : word.substring(i + 1, i + 2));
                i += 2;
            } else if (c == '$' || c == '`') {
                i = expandDollar(word, i, noSplitting);
            } else {
                hasGlob |= c == '*' || c == '?';
                appendText(word.substring(i, ++i));
            }
        }
    }

    private void expandQuoted(String text) throws IOException, InterruptedException {
        int i = 0;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (c == '\\' && i + 1 < text.length() && "$`\"\\\n".indexOf(text.charAt(i + 1)) >= 0) {
                appendText(text.charAt(i + 1) == '\n' ? "" : text.substring(i + 1, i + 2));
                i += 2;
            } else if (c == '$' || c == '`') {
                i = expandDollar(text, i, true);
            } else {
                appendText(text.substring(i, ++i));
            }
        }
    }

    /** Expands a {@code $} expression, and returns the index after it. */
    private int expandDollar(String text, int from, boolean noSplitting) throws IOException, InterruptedException {
        if (text.charAt(from) == '`') {
            int end = ShellParser.findQuoteEnd(text, from, '`');
            appendExpansion(shell.captureOutput(text.substring(from + 1, end - 1)), noSplitting);
            return end;
        }
        if (text.startsWith("$((", from)) {
            int end = findClosingParenthesis(text, from + 1);
            appendText(Long.toString(Arithmetic.evaluate(shell, text.substring(from + 3, end - 2))));
            return end;
        }
        if (text.startsWith("$(", from)) {
            int end = findClosingParenthesis(text, from + 1);
            appendExpansion(shell.captureOutput(text.substring(from + 2, end - 1)), noSplitting);
            return end;
        }
        if (text.startsWith("${", from)) {
            int end = text.indexOf('}', from);
            if (end < 0) {
                throw new ShellParser.SyntaxException("syntax error: missing '}'");
            }
            appendExpansion(expandBraced(text.substring(from + 2, end)), noSplitting);
            return end + 1;
        }
        Matcher name = VARIABLE_PATTERN.matcher(text).region(from + 1, text.length());
        if (!name.lookingAt()) {
            appendText("$");
            return from + 1;
        }
        appendExpansion(shell.getVariable(name.group()), noSplitting);
        return name.end();
    }

    private String expandBraced(String inside) throws IOException, InterruptedException {
        if (inside.startsWith("#") && inside.length() > 1) {
            return Integer.toString(shell.getVariable(inside.substring(1)).length());
        }
        Matcher parts = BRACED_VARIABLE_PATTERN.matcher(inside);
        if (!parts.matches()) {
            throw new ShellParser.SyntaxException("syntax error: bad substitution");
        }
        String value = shell.getVariable(parts.group(1));
        String operator = parts.group(2) == null ? "" : parts.group(2);
        return switch (operator) {
            case "-", "=", "?" -> value.isEmpty() ? expandWithoutSplitting(shell, parts.group(3)) : value;
            case "+" -> value.isEmpty() ? "" : expandWithoutSplitting(shell, parts.group(3));
            default -> value;
        };
    }

    /** Returns the index after the matching closing double quote. */
    static int findDoubleQuoteEnd(String text, int quote) {
        int i = quote + 1;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (c == '"') {
                return i + 1;
            }
            i = c == '\\' ? i + 2 : text.startsWith("$(", i) ? findClosingParenthesis(text, i + 1) : i + 1;
        }
        throw new ShellParser.SyntaxException("syntax error: unterminated quoted string");
    }

    /** Returns the index after the matching closing parenthesis. */
    static int findClosingParenthesis(String text, int bracket) {
        int depth = 0;
        int i = bracket;
        while (i < text.length()) {
            char c = text.charAt(i);
            if (c == '\\') {
                i++;
            } else if (c == '\'' || c == '`') {
                i = ShellParser.findQuoteEnd(text, i, c) - 1;
            } else if (c == '"') {
                i = findDoubleQuoteEnd(text, i) - 1;
            } else if (c == '(') {
                depth++;
            } else if (c == ')' && --depth == 0) {
                return i + 1;
            }
            i++;
        }
        throw new ShellParser.SyntaxException("syntax error: missing ')'");
    }
}
