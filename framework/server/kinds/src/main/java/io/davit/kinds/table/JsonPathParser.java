package io.davit.kinds.table;

import io.davit.kinds.table.JsonPathStep.Field;
import io.davit.kinds.table.JsonPathStep.Filter;
import io.davit.kinds.table.JsonPathStep.Identifier;
import io.davit.kinds.table.JsonPathStep.Literal;
import io.davit.kinds.table.JsonPathStep.RecursiveDescent;
import io.davit.kinds.table.JsonPathStep.Slice;
import io.davit.kinds.table.JsonPathStep.Union;
import io.davit.kinds.table.JsonPathStep.Wildcard;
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

    private static final Pattern SLICE_PATTERN = Pattern.compile("(-?[0-9]*)(:-?[0-9]*)?(:-?[0-9]*)?");
    private static final Pattern QUOTED_NAME_PATTERN = Pattern.compile("'([^']*)'");
    private static final Pattern FILTER_PATTERN = Pattern.compile("([^!<>=]+)([!<>=]+)(.+?)");
    private static final String NAME_TERMINATORS = " \t\r\n.,[]$@{}";
    private static final char END_DELIMITER = '}';

    private final String input;
    private final List<JsonPathStep> steps = new ArrayList<>();
    private int position;

    private JsonPathParser(String path) {
        // Anything after a closing brace is not part of the path.
        this.input = path + END_DELIMITER;
    }

    static List<JsonPathStep> parse(String path) throws JsonPathException {
        return List.copyOf(new JsonPathParser(path).parseSteps());
    }

    private List<JsonPathStep> parseSteps() throws JsonPathException {
        while (input.charAt(position) != END_DELIMITER) {
            if (input.startsWith("[?(", position)) {
                steps.add(parseFilter());
            } else if (input.startsWith("..", position)) {
                parseDescendants();
            } else {
                parseStep(input.charAt(position));
            }
        }
        return steps;
    }

    private void parseStep(char c) throws JsonPathException {
        switch (c) {
            case ' ', '@', '$' -> position++;
            case '[' -> parseBracket();
            case '"', '\'' -> steps.add(parseQuoted(c));
            case '.' -> {
                position++;
                steps.add(parseField());
            }
            default -> {
                if (c == '+' || c == '-' || Character.isDigit(c)) {
                    steps.add(parseNumber());
                } else if (isWordStart(input.codePointAt(position))) {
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

    private void parseDescendants() throws JsonPathException {
        if (!steps.isEmpty() && steps.getLast() instanceof RecursiveDescent) {
            throw new JsonPathException("invalid multiple recursive descent");
        }
        position += 2;
        steps.add(new RecursiveDescent());
        if (isWordStart(input.codePointAt(position))) {
            steps.add(parseField());
        }
    }

    private JsonPathStep parseField() {
        StringBuilder name = new StringBuilder();
        while (position < input.length() && NAME_TERMINATORS.indexOf(input.charAt(position)) < 0) {
            if (input.charAt(position) == '\\') {
                position++;
            }
            if (position < input.length() && input.charAt(position) != '\\') {
                name.append(input.charAt(position));
            }
            position++;
        }
        position = Math.min(position, input.length() - 1);
        return name.toString().equals("*") ? new Wildcard() : new Field(name.toString());
    }

    private String readName() {
        int start = position;
        while (NAME_TERMINATORS.indexOf(input.charAt(position)) < 0) {
            position++;
        }
        return input.substring(start, position);
    }

    private JsonPathStep parseIdentifier() {
        String word = readName();
        return word.equals("true") || word.equals("false")
                ? new Literal(BooleanNode.valueOf(word.equals("true")))
                : new Identifier(word);
    }

    private JsonPathStep parseNumber() throws JsonPathException {
        int start = position++;
        while (input.charAt(position) == '.' || Character.isDigit(input.charAt(position))) {
            position++;
        }
        String digits = input.substring(start, position);
        try {
            return new Literal(
                    digits.indexOf('.') < 0
                            ? LongNode.valueOf(Long.parseLong(digits))
                            : DoubleNode.valueOf(Double.parseDouble(digits)));
        } catch (NumberFormatException e) {
            throw new JsonPathException("cannot parse number " + digits);
        }
    }

    private JsonPathStep parseQuoted(char quote) throws JsonPathException {
        int start = ++position;
        while (input.charAt(position) != quote || input.charAt(position - 1) == '\\') {
            position++;
            if (position >= input.length() || input.charAt(position) == '\n') {
                throw new JsonPathException("unterminated quoted string");
            }
        }
        return new Literal(StringNode.valueOf(GoStringLiteral.unquote(input.substring(start, position++), quote)));
    }

    private void parseBracket() throws JsonPathException {
        int end = input.indexOf(']', position);
        int line = input.indexOf('\n', position);
        if (end < 0 || line >= 0 && line < end) {
            throw new JsonPathException("unterminated array");
        }
        String inside = input.substring(position + 1, end);
        position = end + 1;
        String[] parts = inside.split(",", -1);
        if (parts.length > 1) {
            List<List<JsonPathStep>> all = new ArrayList<>();
            for (String each : parts) {
                all.add(parse("[" + each.replaceAll("^ +| +$", "") + "]"));
            }
            steps.add(new Union(List.copyOf(all)));
            return;
        }
        Matcher quoted = QUOTED_NAME_PATTERN.matcher(inside);
        if (quoted.matches()) {
            steps.addAll(parse("." + quoted.group(1)));
        } else {
            steps.add(parseSlice(inside.equals("*") ? ":" : inside));
        }
    }

    /** Parses an index or slice. Empty brackets select the first element. */
    private static JsonPathStep parseSlice(String inside) throws JsonPathException {
        Matcher numbers = SLICE_PATTERN.matcher(inside);
        if (!numbers.matches()) {
            throw new JsonPathException("invalid array index " + inside);
        }
        Long start = parseIndex(numbers.group(1));
        boolean single = numbers.group(2) == null;
        long first = start == null ? 0 : start;
        return new Slice(
                first,
                single ? Long.valueOf(first + 1) : parseIndex(numbers.group(2)),
                single,
                parseIndex(numbers.group(3)));
    }

    private static @Nullable Long parseIndex(@Nullable String text) throws JsonPathException {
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

    private JsonPathStep parseFilter() throws JsonPathException {
        int start = position + 3;
        int end = findFilterEnd(start);
        if (!input.startsWith("]", end + 1)) {
            throw new JsonPathException("unclosed array expect ]");
        }
        position = end + 2;
        String inside = input.substring(start, end);
        Matcher comparison = FILTER_PATTERN.matcher(inside);
        return comparison.matches()
                ? new Filter(parse(comparison.group(1)), comparison.group(2), parse(comparison.group(3)))
                : new Filter(parse(inside), "", List.of());
    }

    /** Finds the parenthesis that closes a filter, which is the first one outside the first quoted string. */
    private int findFilterEnd(int start) throws JsonPathException {
        char quote = 0;
        boolean closed = false;
        for (int i = start; i < input.length() && input.charAt(i) != '\n'; i++) {
            char c = input.charAt(i);
            if ((c == '"' || c == '\'') && quote == 0) {
                quote = c;
            } else if (c == quote && quote != 0 && input.charAt(i - 1) != '\\') {
                closed = true;
            } else if (c == ')' && (quote == 0 || closed)) {
                return i;
            }
        }
        throw new JsonPathException("unterminated filter");
    }
}
