package io.davit.cel.library;

import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.PlainList;
import io.davit.cel.value.Texts;
import java.util.ArrayList;
import java.util.List;

/**
 * The CEL functions for strings. Indexes and lengths count code points.
 *
 * @see <a href="https://pkg.go.dev/github.com/google/cel-go/ext#Strings">Strings, version 2</a>
 */
final class StringLibrary {

    private StringLibrary() {}

    static List<Function> functions() {
        return List.of(
                Function.named("charAt")
                        .member(
                                "string_char_at_int",
                                Types.STRING,
                                List.of(Types.STRING, Types.INT),
                                a -> charAt(stringArgument(a, 0), intArgument(a, 1)))
                        .build(),
                Function.named("indexOf")
                        .member(
                                "string_index_of_string",
                                Types.INT,
                                List.of(Types.STRING, Types.STRING),
                                a -> indexOf(stringArgument(a, 0), stringArgument(a, 1), 0))
                        .member(
                                "string_index_of_string_int",
                                Types.INT,
                                List.of(Types.STRING, Types.STRING, Types.INT),
                                a -> indexOf(stringArgument(a, 0), stringArgument(a, 1), intArgument(a, 2)))
                        .build(),
                Function.named("lastIndexOf")
                        .member(
                                "string_last_index_of_string",
                                Types.INT,
                                List.of(Types.STRING, Types.STRING),
                                a -> lastIndexOf(stringArgument(a, 0), stringArgument(a, 1)))
                        .member(
                                "string_last_index_of_string_int",
                                Types.INT,
                                List.of(Types.STRING, Types.STRING, Types.INT),
                                a -> lastIndexOf(stringArgument(a, 0), stringArgument(a, 1), intArgument(a, 2)))
                        .build(),
                Function.named("lowerAscii")
                        .member(
                                "string_lower_ascii",
                                Types.STRING,
                                List.of(Types.STRING),
                                a -> changeCase(stringArgument(a, 0), 'A', 'Z', 32))
                        .build(),
                Function.named("upperAscii")
                        .member(
                                "string_upper_ascii",
                                Types.STRING,
                                List.of(Types.STRING),
                                a -> changeCase(stringArgument(a, 0), 'a', 'z', -32))
                        .build(),
                Function.named("replace")
                        .member(
                                "string_replace_string_string",
                                Types.STRING,
                                List.of(Types.STRING, Types.STRING, Types.STRING),
                                a -> replace(stringArgument(a, 0), stringArgument(a, 1), stringArgument(a, 2), -1))
                        .member(
                                "string_replace_string_string_int",
                                Types.STRING,
                                List.of(Types.STRING, Types.STRING, Types.STRING, Types.INT),
                                a -> replace(
                                        stringArgument(a, 0),
                                        stringArgument(a, 1),
                                        stringArgument(a, 2),
                                        intArgument(a, 3)))
                        .build(),
                Function.named("split")
                        .member(
                                "string_split_string",
                                Types.STRING_LIST,
                                List.of(Types.STRING, Types.STRING),
                                a -> split(stringArgument(a, 0), stringArgument(a, 1), -1))
                        .member(
                                "string_split_string_int",
                                Types.STRING_LIST,
                                List.of(Types.STRING, Types.STRING, Types.INT),
                                a -> split(stringArgument(a, 0), stringArgument(a, 1), intArgument(a, 2)))
                        .build(),
                Function.named("substring")
                        .member(
                                "string_substring_int",
                                Types.STRING,
                                List.of(Types.STRING, Types.INT),
                                a -> substring(stringArgument(a, 0), intArgument(a, 1)))
                        .member(
                                "string_substring_int_int",
                                Types.STRING,
                                List.of(Types.STRING, Types.INT, Types.INT),
                                a -> substring(stringArgument(a, 0), intArgument(a, 1), intArgument(a, 2)))
                        .build(),
                Function.named("trim")
                        .member("string_trim", Types.STRING, List.of(Types.STRING), a -> trim(stringArgument(a, 0)))
                        .build(),
                Function.named("format")
                        .member(
                                "string_format",
                                Types.STRING,
                                List.of(Types.STRING, Types.list(Types.DYN)),
                                a -> TextFormat.format(stringArgument(a, 0), (ListValue) a[1]))
                        .build(),
                Function.named("strings.quote")
                        .global("strings_quote", Types.STRING, List.of(Types.STRING), a -> quote(stringArgument(a, 0)))
                        .build(),
                Function.named("join")
                        .member("list_join", Types.STRING, List.of(Types.STRING_LIST), a -> join((ListValue) a[0], ""))
                        .member(
                                "list_join_string",
                                Types.STRING,
                                List.of(Types.STRING_LIST, Types.STRING),
                                a -> join((ListValue) a[0], stringArgument(a, 1)))
                        .build());
    }

    private static String stringArgument(Object[] arguments, int index) {
        return (String) arguments[index];
    }

    private static long intArgument(Object[] arguments, int index) {
        return (Long) arguments[index];
    }

    private static Failure outOfRangeError(long index) {
        return new Failure("index out of range: " + index);
    }

    private static Object charAt(String text, long index) {
        int length = Texts.length(text);
        if (index < 0 || index > length) {
            return outOfRangeError(index);
        }
        return index == length ? "" : Character.toString(text.codePointAt(text.offsetByCodePoints(0, (int) index)));
    }

    private static Object indexOf(String text, String part, long offset) {
        if (part.isEmpty()) {
            return offset;
        }
        if (offset < 0) {
            return outOfRangeError(offset);
        }
        if (offset >= Texts.length(text)) {
            return -1L;
        }
        int found = text.indexOf(part, text.offsetByCodePoints(0, (int) offset));
        return found < 0 ? -1L : (Object) (long) text.codePointCount(0, found);
    }

    private static Object lastIndexOf(String text, String part) {
        if (part.isEmpty()) {
            return (long) Texts.length(text);
        }
        return Texts.utf8(text).length < Texts.utf8(part).length
                ? -1L
                : lastIndexOf(text, part, Texts.length(text) - 1L);
    }

    private static Object lastIndexOf(String text, String part, long offset) {
        if (part.isEmpty()) {
            return offset;
        }
        if (offset < 0) {
            return outOfRangeError(offset);
        }
        if (offset >= Texts.length(text)) {
            return -1L;
        }
        int found = text.lastIndexOf(part, text.offsetByCodePoints(0, (int) offset));
        return found < 0 ? -1L : (Object) (long) text.codePointCount(0, found);
    }

    private static String changeCase(String text, char from, char to, int offset) {
        StringBuilder result = new StringBuilder(text);
        for (int i = 0; i < result.length(); i++) {
            char c = result.charAt(i);
            if (c >= from && c <= to) {
                result.setCharAt(i, (char) (c + offset));
            }
        }
        return result.toString();
    }

    /**
     * Replaces up to the given number of occurrences, or all if it is negative. An empty string matches around every
     * character.
     */
    private static String replace(String text, String part, String replacement, long max) {
        if (max == 0 || part.equals(replacement)) {
            return text;
        }
        StringBuilder result = new StringBuilder();
        long left = max < 0 ? Long.MAX_VALUE : max;
        int done = 0;
        if (part.isEmpty()) {
            for (; left > 0 && done < text.length(); left--) {
                int next = text.offsetByCodePoints(done, 1);
                result.append(replacement).append(text, done, next);
                done = next;
            }
            return left > 0 && done == text.length()
                    ? result.append(replacement).toString()
                    : result.append(text, done, text.length()).toString();
        }
        for (int found = text.indexOf(part); found >= 0 && left > 0; found = text.indexOf(part, done), left--) {
            result.append(text, done, found).append(replacement);
            done = found + part.length();
        }
        return result.append(text, done, text.length()).toString();
    }

    /** Splits into at most the given number of parts: all if it is negative, none if it is 0. */
    private static PlainList split(String text, String separator, long max) {
        List<Object> parts = new ArrayList<>();
        if (max == 0) {
            return new PlainList(parts);
        }
        long left = max < 0 ? Long.MAX_VALUE : max;
        int done = 0;
        if (separator.isEmpty()) {
            for (; done < text.length() && left > 1; left--) {
                int next = text.offsetByCodePoints(done, 1);
                parts.add(text.substring(done, next));
                done = next;
            }
            if (done < text.length()) {
                parts.add(text.substring(done));
            }
            return new PlainList(parts);
        }
        for (int found = text.indexOf(separator);
                found >= 0 && left > 1;
                found = text.indexOf(separator, done), left--) {
            parts.add(text.substring(done, found));
            done = found + separator.length();
        }
        parts.add(text.substring(done));
        return new PlainList(parts);
    }

    private static Object substring(String text, long start) {
        int length = Texts.length(text);
        return start < 0 || start > length
                ? outOfRangeError(start)
                : text.substring(text.offsetByCodePoints(0, (int) start));
    }

    private static Object substring(String text, long start, long end) {
        int length = Texts.length(text);
        if (start > end) {
            return new Failure("invalid substring range. start: " + start + ", end: " + end);
        }
        if (start < 0 || start > length) {
            return outOfRangeError(start);
        }
        if (end > length) {
            return outOfRangeError(end);
        }
        int from = text.offsetByCodePoints(0, (int) start);
        return text.substring(from, text.offsetByCodePoints(from, (int) (end - start)));
    }

    private static String trim(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) {
            start++;
        }
        while (end > start && isSpace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Returns whether a character is Unicode whitespace, which Go trims. */
    private static boolean isSpace(char c) {
        return c >= 0x09 && c <= 0x0d || c == 0x85 || Character.isSpaceChar(c);
    }

    static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            switch (c) {
                case 0x07 -> quoted.append("\\a");
                case '\b' -> quoted.append("\\b");
                case '\f' -> quoted.append("\\f");
                case '\n' -> quoted.append("\\n");
                case '\r' -> quoted.append("\\r");
                case '\t' -> quoted.append("\\t");
                case 0x0b -> quoted.append("\\v");
                case '\\' -> quoted.append("\\\\");
                case '"' -> quoted.append("\\\"");
                default -> quoted.appendCodePoint(c >= 0xd800 && c <= 0xdfff ? 0xfffd : c);
            }
        });
        return quoted.append('"').toString();
    }

    private static Object join(ListValue list, String separator) {
        StringBuilder joined = new StringBuilder();
        for (int i = 0, size = list.size(); i < size; i++) {
            Object element = list.get(i);
            if (!(element instanceof String text)) {
                return new Failure("join: invalid input: " + Texts.plain(element));
            }
            joined.append(i == 0 ? "" : separator).append(text);
        }
        return joined.toString();
    }
}
