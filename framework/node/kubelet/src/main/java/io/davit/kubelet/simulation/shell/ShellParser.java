package io.davit.kubelet.simulation.shell;

import io.davit.kubelet.simulation.shell.ShellSyntax.AndOr;
import io.davit.kubelet.simulation.shell.ShellSyntax.Command;
import io.davit.kubelet.simulation.shell.ShellSyntax.ForLoop;
import io.davit.kubelet.simulation.shell.ShellSyntax.IfClause;
import io.davit.kubelet.simulation.shell.ShellSyntax.Loop;
import io.davit.kubelet.simulation.shell.ShellSyntax.Pipeline;
import io.davit.kubelet.simulation.shell.ShellSyntax.Redirect;
import io.davit.kubelet.simulation.shell.ShellSyntax.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the commonly used subset of the POSIX shell language: lists, pipes, redirections, {@code if}, {@code for} and
 * {@code while}.
 */
final class ShellParser {

    private static final Pattern OPERATOR_PATTERN = Pattern.compile("&&|\\|\\||;|\\||&(?!\\d)|\\(|\\)|\n");
    private static final Pattern REDIRECT_PATTERN = Pattern.compile("([0-2]?)(>>|>|<)[ \t]*");
    private static final Set<String> CLOSING_KEYWORDS = Set.of("then", "else", "elif", "fi", "do", "done", "}", ")");

    private final List<String> tokens;
    private int position;

    private ShellParser(List<String> tokens) {
        this.tokens = tokens;
    }

    /** Thrown when a script is incomplete or has a syntax error. */
    static final class SyntaxException extends RuntimeException {

        private static final long serialVersionUID = 1;

        SyntaxException(String message) {
            super(message, null, false, false);
        }
    }

    static ShellSyntax parse(String script) {
        ShellParser parser = new ShellParser(tokenize(script));
        ShellSyntax all = parser.parseSequence();
        if (parser.position < parser.tokens.size()) {
            throw unexpectedToken(parser.peek());
        }
        return all;
    }

    private static SyntaxException unexpectedToken(String token) {
        String display = token.equals("\n") ? "newline" : token.isEmpty() ? "end of file" : token;
        return new SyntaxException("syntax error: unexpected \"" + display + "\"");
    }

    private static List<String> tokenize(String script) {
        List<String> tokens = new ArrayList<>();
        int i = 0;
        while (i < script.length()) {
            char c = script.charAt(i);
            Matcher operator = OPERATOR_PATTERN.matcher(script).region(i, script.length());
            Matcher redirect = REDIRECT_PATTERN.matcher(script).region(i, script.length());
            if (c == ' ' || c == '\t' || c == '\r') {
                i++;
            } else if (c == '#') {
                int end = script.indexOf('\n', i);
                i = end < 0 ? script.length() : end;
            } else if (redirect.lookingAt()) {
                int end = findWordEnd(script, redirect.end());
                tokens.add(redirect.group(1) + redirect.group(2) + script.substring(redirect.end(), end));
                i = end;
            } else if (operator.lookingAt()) {
                tokens.add(operator.group());
                i = operator.end();
            } else {
                int end = findWordEnd(script, i);
                tokens.add(script.substring(i, end));
                i = end;
            }
        }
        return tokens;
    }

    /**
     * Returns the index after the word that starts at {@code from}. Blanks within quotes and {@code $(…)} are part of
     * the word.
     */
    private static int findWordEnd(String script, int from) {
        int i = from;
        while (i < script.length()) {
            char c = script.charAt(i);
            if (c == '\\') {
                i += 2;
            } else if (c == '\'' || c == '`') {
                i = findQuoteEnd(script, i, c);
            } else if (c == '"') {
                i = WordExpansion.findDoubleQuoteEnd(script, i);
            } else if (script.startsWith("$(", i)) {
                i = WordExpansion.findClosingParenthesis(script, i + 1);
            } else if (" \t\r\n;&|()<>".indexOf(c) >= 0 && !(c == '&' && i == from)) {
                return i;
            } else {
                i++;
            }
        }
        return Math.min(i, script.length());
    }

    static int findQuoteEnd(String script, int quote, char c) {
        int end = script.indexOf(c, quote + 1);
        if (end < 0) {
            throw new SyntaxException("syntax error: unterminated quoted string");
        }
        return end + 1;
    }

    private String peek() {
        return position < tokens.size() ? tokens.get(position) : "";
    }

    private boolean accept(String token) {
        boolean exists = position < tokens.size() && peek().equals(token);
        position += exists ? 1 : 0;
        return exists;
    }

    private void expect(String token) {
        if (!accept(token)) {
            throw unexpectedToken(peek());
        }
    }

    private void skipNewlines() {
        while (accept("\n") || accept(";")) {
            // the next one
        }
    }

    private ShellSyntax parseSequence() {
        List<ShellSyntax> parts = new ArrayList<>();
        skipNewlines();
        while (position < tokens.size() && !CLOSING_KEYWORDS.contains(peek())) {
            parts.add(parseAndOr());
            if (!accept(";") && !accept("\n") && !accept("&")) {
                break;
            }
            skipNewlines();
        }
        return parts.size() == 1 ? parts.getFirst() : new Sequence(parts);
    }

    private ShellSyntax parseAndOr() {
        ShellSyntax left = parsePipeline();
        while (peek().equals("&&") || peek().equals("||")) {
            boolean and = tokens.get(position++).equals("&&");
            skipNewlines();
            left = new AndOr(left, and, parsePipeline());
        }
        return left;
    }

    private ShellSyntax parsePipeline() {
        boolean not = accept("!");
        List<ShellSyntax> parts = new ArrayList<>(List.of(parseCommand()));
        while (accept("|")) {
            skipNewlines();
            parts.add(parseCommand());
        }
        return parts.size() == 1 && !not ? parts.getFirst() : new Pipeline(parts, not);
    }

    private ShellSyntax parseCommand() {
        return switch (peek()) {
            case "while", "until" -> parseLoop(tokens.get(position++).equals("until"));
            case "for" -> parseFor();
            case "if" -> parseIf();
            case "(" -> parseEnclosed("(", ")");
            case "{" -> parseEnclosed("{", "}");
            default -> parseSimpleCommand();
        };
    }

    private ShellSyntax parseEnclosed(String open, String close) {
        expect(open);
        ShellSyntax body = parseSequence();
        expect(close);
        return body;
    }

    private ShellSyntax parseLoop(boolean until) {
        ShellSyntax condition = parseSequence();
        return new Loop(condition, until, parseEnclosed("do", "done"));
    }

    private ShellSyntax parseFor() {
        expect("for");
        String name = peek();
        position++;
        List<String> words = new ArrayList<>();
        if (accept("in")) {
            while (position < tokens.size() && !peek().equals(";") && !peek().equals("\n")) {
                words.add(tokens.get(position++));
            }
        }
        skipNewlines();
        return new ForLoop(name, words, parseEnclosed("do", "done"));
    }

    private ShellSyntax parseIf() {
        position++;
        ShellSyntax condition = parseSequence();
        expect("then");
        ShellSyntax then = parseSequence();
        if (peek().equals("elif")) {
            return new IfClause(condition, then, parseIf());
        }
        ShellSyntax fallback = accept("else") ? parseSequence() : new Sequence(List.of());
        expect("fi");
        return new IfClause(condition, then, fallback);
    }

    private ShellSyntax parseSimpleCommand() {
        List<String> words = new ArrayList<>();
        List<Redirect> redirects = new ArrayList<>();
        while (position < tokens.size() && !OPERATOR_PATTERN.matcher(peek()).matches()) {
            String token = tokens.get(position++);
            Matcher redirect = REDIRECT_PATTERN.matcher(token);
            if (!redirect.lookingAt()) {
                words.add(token);
            } else if (redirect.end() == token.length()) {
                throw unexpectedToken(peek());
            } else {
                int defaultValue = redirect.group(2).equals("<") ? 0 : 1;
                int stream = redirect.group(1).isEmpty() ? defaultValue : Integer.parseInt(redirect.group(1));
                redirects.add(new Redirect(stream, redirect.group(2), token.substring(redirect.end())));
            }
        }
        if (words.isEmpty() && redirects.isEmpty()) {
            throw unexpectedToken(peek());
        }
        return new Command(words, redirects);
    }
}
