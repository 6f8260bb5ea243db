package io.davit.kinds.table;

import io.davit.kinds.table.JsonPathStep.Descendants;
import io.davit.kinds.table.JsonPathStep.Field;
import io.davit.kinds.table.JsonPathStep.Filter;
import io.davit.kinds.table.JsonPathStep.Literal;
import io.davit.kinds.table.JsonPathStep.Slice;
import io.davit.kinds.table.JsonPathStep.Union;
import io.davit.kinds.table.JsonPathStep.Wildcard;
import io.davit.kinds.table.JsonPathStep.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.StringNode;

/**
 * Parses a JSONPath with the quirks of kubectl's parser: brackets end at the first {@code ]}, spaces are skipped, and
 * quoted names in brackets are parsed again, so their dots must be escaped.
 */
final class JsonPathParser {

    private static final Pattern SLICE = Pattern.compile("(-?[0-9]*)(:-?[0-9]*)?(:-?[0-9]*)?");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'");
    private static final Pattern FILTER = Pattern.compile("([^!<>=]+)([!<>=]+)(.+?)");
    private static final String ENDS_NAME = " \t\r\n.,[]$@{}";
    private static final char END = '}';

    private final String text;
    private final List<JsonPathStep> steps = new ArrayList<>();
    private int at;

    private JsonPathParser(String path) {
        // Anything after a closing brace is not part of the path.
        this.text = path + END;
    }

    static List<JsonPathStep> parse(String path) throws JsonPathException {
        return List.copyOf(new JsonPathParser(path).steps());
    }

    private List<JsonPathStep> steps() throws JsonPathException {
        while (text.charAt(at) != END) {
            if (text.startsWith("[?(", at)) {
                steps.add(filter());
            } else if (text.startsWith("..", at)) {
                descendants();
            } else {
                parseStep(text.charAt(at));
            }
        }
        return steps;
    }

    private void parseStep(char c) throws JsonPathException {
        switch (c) {
            case ' ', '@', '$' -> at++;
            case '[' -> parseBracket();
            case '"', '\'' -> steps.add(quote(c));
            case '.' -> {
                at++;
                steps.add(name());
            }
            default -> {
                if (c == '+' || c == '-' || Character.isDigit(c)) {
                    steps.add(number());
                } else if (isWordStart(text.codePointAt(at))) {
                    steps.add(parseIdentifier());
                } else {
                    throw new JsonPathException("unrecognized character in action");
                }
            }
        }
    }

    private static boolean isWordStart(int c) {
        return c == '_' || Character.isLetter(c) || Character.isDigit(c);
    }

    private void descendants() throws JsonPathException {
        if (!steps.isEmpty() && steps.getLast() instanceof Descendants) {
            throw new JsonPathException("invalid multiple recursive descent");
        }
        at += 2;
        steps.add(new Descendants());
        if (isWordStart(text.codePointAt(at))) {
            steps.add(name());
        }
    }

    private JsonPathStep name() {
        StringBuilder name = new StringBuilder();
        while (at < text.length() && ENDS_NAME.indexOf(text.charAt(at)) < 0) {
            if (text.charAt(at) == '\\') {
                at++;
            }
            if (at < text.length() && text.charAt(at) != '\\') {
                name.append(text.charAt(at));
            }
            at++;
        }
        at = Math.min(at, text.length() - 1);
        return name.toString().equals("*") ? new Wildcard() : new Field(name.toString());
    }

    private String readName() {
        int start = at;
        while (ENDS_NAME.indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(start, at);
    }

    private JsonPathStep parseIdentifier() {
        String word = readName();
        return word.equals("true") || word.equals("false")
                ? new Literal(BooleanNode.valueOf(word.equals("true")))
                : new Word(word);
    }

    private JsonPathStep number() throws JsonPathException {
        int start = at++;
        while (text.charAt(at) == '.' || Character.isDigit(text.charAt(at))) {
            at++;
        }
        String digits = text.substring(start, at);
        try {
            return new Literal(
                    digits.indexOf('.') < 0
                            ? LongNode.valueOf(Long.parseLong(digits))
                            : DoubleNode.valueOf(Double.parseDouble(digits)));
        } catch (NumberFormatException e) {
            throw new JsonPathException("cannot parse number " + digits);
        }
    }

    private JsonPathStep quote(char quote) throws JsonPathException {
        int start = ++at;
        while (text.charAt(at) != quote || text.charAt(at - 1) == '\\') {
            at++;
            if (at >= text.length() || text.charAt(at) == '\n') {
                throw new JsonPathException("unterminated quoted string");
            }
        }
        return new Literal(StringNode.valueOf(GoStringLiteral.of(text.substring(start, at++), quote)));
    }

    private void parseBracket() throws JsonPathException {
        int end = text.indexOf(']', at);
        int line = text.indexOf('\n', at);
        if (end < 0 || line >= 0 && line < end) {
            throw new JsonPathException("unterminated array");
        }
        String inside = text.substring(at + 1, end);
        at = end + 1;
        String[] parts = inside.split(",", -1);
        if (parts.length > 1) {
            List<List<JsonPathStep>> all = new ArrayList<>();
            for (String each : parts) {
                all.add(parse("[" + each.replaceAll("^ +| +$", "") + "]"));
            }
            steps.add(new Union(List.copyOf(all)));
            return;
        }
        Matcher quoted = QUOTED.matcher(inside);
        if (quoted.matches()) {
            steps.addAll(parse("." + quoted.group(1)));
        } else {
            steps.add(slice(inside.equals("*") ? ":" : inside));
        }
    }

    /** Parses an index or slice. Empty brackets select the first element. */
    private static JsonPathStep slice(String inside) throws JsonPathException {
        Matcher numbers = SLICE.matcher(inside);
        if (!numbers.matches()) {
            throw new JsonPathException("invalid array index " + inside);
        }
        Long start = index(numbers.group(1));
        boolean single = numbers.group(2) == null;
        long first = start == null ? 0 : start;
        return new Slice(
                first, single ? Long.valueOf(first + 1) : index(numbers.group(2)), single, index(numbers.group(3)));
    }

    private static @Nullable Long index(@Nullable String text) throws JsonPathException {
        String digits = text == null ? "" : text.replace(":", "");
        if (digits.isEmpty()) {
            return null;
        }
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException e) {
            throw new JsonPathException("array index " + digits + " is not a number");
        }
    }

    private JsonPathStep filter() throws JsonPathException {
        int start = at + 3;
        int end = filterEnd(start);
        if (!text.startsWith("]", end + 1)) {
            throw new JsonPathException("unclosed array expect ]");
        }
        at = end + 2;
        String inside = text.substring(start, end);
        Matcher comparison = FILTER.matcher(inside);
        return comparison.matches()
                ? new Filter(parse(comparison.group(1)), comparison.group(2), parse(comparison.group(3)))
                : new Filter(parse(inside), "", List.of());
    }

    /** Finds the parenthesis that closes a filter, which is the first one outside the first quoted string. */
    private int filterEnd(int start) throws JsonPathException {
        char quote = 0;
        boolean closed = false;
        for (int i = start; i < text.length() && text.charAt(i) != '\n'; i++) {
            char c = text.charAt(i);
            if ((c == '"' || c == '\'') && quote == 0) {
                quote = c;
            } else if (c == quote && quote != 0 && text.charAt(i - 1) != '\\') {
                closed = true;
            } else if (c == ')' && (quote == 0 || closed)) {
                return i;
            }
        }
        throw new JsonPathException("unterminated filter");
    }
}
