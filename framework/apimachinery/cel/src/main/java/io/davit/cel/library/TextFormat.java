package io.davit.cel.library;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.davit.cel.value.Bytes;
import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Null;
import io.davit.cel.value.StructValue;
import io.davit.cel.value.Texts;
import io.davit.cel.value.TypeName;
import io.davit.cel.value.Unsigned;
import io.davit.model.error.Quoted;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Implements {@code '%s is %d'.format([…])}. */
public final class TextFormat {

    private static final int DEFAULT_PRECISION = 6;
    private static final int MAX_PRECISION = 1000;
    private static final String SUPERSCRIPT_DIGITS = "⁰¹²³⁴⁵⁶⁷⁸⁹";

    /** Formats one clause, returning a string or a failure. */
    private interface ClauseFormatter {
        Object formatClause(char kind, @Nullable Integer precision, int argument);
    }

    private TextFormat() {}

    /** Returns the formatted string, or an error value. */
    static Object format(String format, ListValue arguments) {
        return expandClauses(format, arguments.size(), (kind, precision, argument) -> {
            Object text = formatClause(kind, precision, arguments.get(argument));
            return text instanceof Failure failure
                    ? new Failure("error during formatting: " + failure.message())
                    : text;
        });
    }

    /** Checks an argument's type against a clause. */
    @FunctionalInterface
    public interface Fitting {
        /** Returns the display name of an unsupported type, or null if the argument may be valid. */
        @Nullable
        String unfit(char kind, int argument);
    }

    /** Returns the compile-time error of a format string, or null if there is none. */
    public static @Nullable String check(String format, int arguments, Fitting fitting) {
        int[] used = new int[1];
        if (format.endsWith("%") && !format.endsWith("%%") && format.indexOf('%') == format.length() - 1) {
            // The end of the format string is detected before a missing argument.
            return "unexpected end of string";
        }
        Object result = expandClauses(format, arguments, (kind, precision, argument) -> {
            used[0]++;
            String type = fitting.unfit(kind, argument);
            return type == null ? "" : new Failure("error during formatting: " + unsupportedTypeMessage(kind, type));
        });
        if (result instanceof Failure failure) {
            return failure.message();
        }
        return arguments > used[0]
                ? "too many arguments supplied to string.format (expected " + used[0] + ", got " + arguments + ")"
                : null;
    }

    /** Returns whether a formatting clause can accept values of the type. */
    public static boolean fits(char kind, CelType type) {
        return type.kind() == CelKind.DYN || supportedKinds(kind).contains(type.kind());
    }

    private static Object expandClauses(String format, int size, ClauseFormatter clauses) {
        StringBuilder result = new StringBuilder();
        int argument = 0;
        int i = 0;
        while (i < format.length()) {
            char c = format.charAt(i);
            if (c != '%') {
                result.append(c);
                i++;
                continue;
            }
            if (i + 1 < format.length() && format.charAt(i + 1) == '%') {
                result.append('%');
                i += 2;
                continue;
            }
            if (argument >= size) {
                return new Failure("index " + argument + " out of range");
            }
            i++;
            if (i >= format.length()) {
                return new Failure("unexpected end of string");
            }
            Integer precision = null;
            if (format.charAt(i) == '.') {
                int start = ++i;
                while (i < format.length() && format.charAt(i) >= '0' && format.charAt(i) <= '9') {
                    i++;
                }
                if (i >= format.length()) {
                    return new Failure("could not parse formatting clause: error while parsing precision: "
                            + "could not find end of precision specifier");
                }
                String digits = format.substring(start, i);
                if (digits.isEmpty() || digits.length() > 9) {
                    return new Failure("could not parse formatting clause: error while parsing precision: "
                            + "error while converting precision to integer: strconv.Atoi: parsing \"" + digits
                            + "\": " + (digits.isEmpty() ? "invalid syntax" : "value out of range"));
                }
                precision = Integer.valueOf(digits);
            }
            char kind = format.charAt(i++);
            if ("sdfebxXo".indexOf(kind) < 0) {
                return new Failure(
                        "could not parse formatting clause: unrecognized formatting clause \"" + kind + "\"");
            }
            Object text = clauses.formatClause(kind, precision, argument++);
            if (text instanceof Failure) {
                return text;
            }
            result.append(text);
        }
        return result.toString();
    }

    private static List<CelKind> supportedKinds(char clause) {
        return switch (clause) {
            case 'd', 'o' -> List.of(CelKind.INT, CelKind.UINT);
            case 'f', 'e' -> List.of(CelKind.DOUBLE, CelKind.STRING);
            case 'b' -> List.of(CelKind.INT, CelKind.UINT, CelKind.BOOL);
            case 'x', 'X' -> List.of(CelKind.INT, CelKind.UINT, CelKind.STRING, CelKind.BYTES);
            default ->
                List.of(
                        CelKind.LIST,
                        CelKind.MAP,
                        CelKind.INT,
                        CelKind.UINT,
                        CelKind.DOUBLE,
                        CelKind.BOOL,
                        CelKind.STRING,
                        CelKind.TIMESTAMP,
                        CelKind.BYTES,
                        CelKind.DURATION,
                        CelKind.TYPE,
                        CelKind.NULL_TYPE);
        };
    }

    private static String unsupportedTypeMessage(char kind, String type) {
        return switch (kind) {
            case 'd' -> "decimal clause can only be used on integers, was given " + type;
            case 'f' -> "fixed-point clause can only be used on doubles, was given " + type;
            case 'e' -> "scientific clause can only be used on doubles, was given " + type;
            case 'b' -> "only integers and bools can be formatted as binary, was given " + type;
            case 'x', 'X' -> "only integers, byte buffers, and strings can be formatted as hex, was given " + type;
            case 'o' -> "octal clause can only be used on integers, was given " + type;
            default ->
                "string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps, was given "
                        + type;
        };
    }

    private static Object formatClause(char kind, @Nullable Integer precision, Object value) {
        int digits = Math.min(precision == null ? DEFAULT_PRECISION : precision, MAX_PRECISION);
        Object text = switch (kind) {
            case 's' -> formatString(value);
            case 'd' -> value instanceof Long || value instanceof Unsigned ? value.toString() : null;
            case 'f' -> {
                Double number = toDouble(value);
                yield number == null ? null : formatFixed(number, digits);
            }
            case 'e' -> {
                Double number = toDouble(value);
                yield number == null ? null : formatScientific(number);
            }
            case 'b' ->
                switch (value) {
                    case Long number -> Long.toString(number, 2);
                    case Unsigned number -> Long.toUnsignedString(number.bits(), 2);
                    case Boolean truth -> truth ? "1" : "0";
                    default -> null;
                };
            case 'o' ->
                switch (value) {
                    case Long number -> Long.toString(number, 8);
                    case Unsigned number -> Long.toUnsignedString(number.bits(), 8);
                    default -> null;
                };
            default -> formatHex(value);
        };
        if (text == null) {
            return new Failure(unsupportedTypeMessage(kind, TypeName.of(value).name()));
        }
        return kind == 'X' ? text.toString().toUpperCase(Locale.ROOT) : text;
    }

    private static @Nullable String formatHex(Object value) {
        return switch (value) {
            case Long number -> Long.toString(number, 16);
            case Unsigned number -> Long.toUnsignedString(number.bits(), 16);
            case String text -> HexFormat.of().formatHex(Texts.utf8(text));
            case Bytes bytes -> HexFormat.of().formatHex(bytes.content());
            default -> null;
        };
    }

    private static @Nullable Double toDouble(Object value) {
        return switch (value) {
            case Double number -> number;
            case String text when text.equals("NaN") -> Double.NaN;
            case String text when text.equals("Infinity") -> Double.POSITIVE_INFINITY;
            case String text when text.equals("-Infinity") -> Double.NEGATIVE_INFINITY;
            default -> null;
        };
    }

    private static String formatFixed(double number, int digits) {
        if (Double.isNaN(number)) {
            return "NaN";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "∞" : "-∞";
        }
        DecimalFormat format = new DecimalFormat("#,##0", DecimalFormatSymbols.getInstance(Locale.US));
        format.setMinimumFractionDigits(digits);
        format.setMaximumFractionDigits(digits);
        format.setRoundingMode(RoundingMode.HALF_EVEN);
        return format.format(new BigDecimal(number));
    }

    /** Always prints six digits, because cel-go treats the precision as a width here. */
    private static String formatScientific(double number) {
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            return formatFixed(number, DEFAULT_PRECISION);
        }
        String plain = String.format(Locale.ROOT, "%.6e", number);
        int e = plain.indexOf('e');
        String exponent = plain.substring(e + 1);
        StringBuilder raised = new StringBuilder(exponent.startsWith("-") ? "⁻" : "");
        for (char digit : exponent.substring(1).toCharArray()) {
            raised.append(SUPERSCRIPT_DIGITS.charAt(digit - '0'));
        }
        return plain.substring(0, e) + "×10" + raised;
    }

    /** Formats a value for {@code %s}, or returns null if it is unsupported. */
    private static @Nullable Object formatString(Object value) {
        return switch (value) {
            case StructValue ignored -> null;
            case ListValue list -> formatList(list);
            case MapValue map -> formatMap(map);
            case Null ignored -> "null";
            case Bytes bytes -> new String(bytes.content(), StandardCharsets.UTF_8);
            case Double number -> Texts.shortDouble(number);
            case Long ignored -> value.toString();
            case Unsigned ignored -> value.toString();
            case Boolean ignored -> value.toString();
            case String ignored -> value.toString();
            case OffsetDateTime ignored -> Texts.plain(value);
            case Duration ignored -> Texts.plain(value);
            case TypeName type -> type.name();
            default -> null;
        };
    }

    private static Object formatList(ListValue list) {
        StringBuilder text = new StringBuilder("[");
        for (int i = 0, size = list.size(); i < size; i++) {
            Object element = formatLiteral(list.get(i));
            if (element instanceof Failure) {
                return element;
            }
            text.append(i == 0 ? "" : ", ").append(element);
        }
        return text.append(']').toString();
    }

    private static Object formatMap(MapValue map) {
        record Entry(String key, String value) {}
        List<Entry> entries = new ArrayList<>();
        for (Object key : map.keys()) {
            if (!(key instanceof String || key instanceof Boolean || key instanceof Long || key instanceof Unsigned)) {
                return new Failure("no formatting function for map key of type "
                        + TypeName.of(key).name());
            }
            Object found = map.find(key);
            Object value = found == null ? Null.NULL : formatLiteral(found);
            if (value instanceof Failure) {
                return value;
            }
            entries.add(new Entry(String.valueOf(formatLiteral(key)), value.toString()));
        }
        entries.sort(Comparator.comparing(Entry::key));
        StringBuilder text = new StringBuilder("{");
        for (Entry entry : entries) {
            text.append(text.length() == 1 ? "" : ", ")
                    .append(entry.key())
                    .append(':')
                    .append(entry.value());
        }
        return text.append('}').toString();
    }

    /** Formats a value as a CEL literal, for use inside a list or map. */
    private static Object formatLiteral(Object value) {
        return switch (value) {
            case Failure failure -> failure;
            case String text -> Quoted.of(text);
            case Bytes bytes -> "b" + Quoted.of(new String(bytes.content(), StandardCharsets.UTF_8));
            case OffsetDateTime time -> "timestamp(\"" + Texts.timestamp(time) + "\")";
            case Duration duration -> "duration(\"" + Texts.seconds(duration) + "\")";
            case Double number -> {
                if (Double.isNaN(number) || Double.isInfinite(number)) {
                    yield "\"" + Texts.decimal(number) + "\"";
                }
                yield new BigDecimal(number)
                        .setScale(DEFAULT_PRECISION, RoundingMode.HALF_EVEN)
                        .toPlainString();
            }
            default -> {
                Object text = formatString(value);
                yield text == null
                        ? new Failure("no formatting function for "
                                + TypeName.of(value).name())
                        : text;
            }
        };
    }
}
