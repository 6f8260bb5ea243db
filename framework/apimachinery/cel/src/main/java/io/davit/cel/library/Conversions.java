package io.davit.cel.library;

import io.davit.cel.value.Bytes;
import io.davit.cel.value.Failure;
import io.davit.cel.value.Null;
import io.davit.cel.value.Numeric;
import io.davit.cel.value.Texts;
import io.davit.cel.value.Times;
import io.davit.cel.value.TypeName;
import io.davit.cel.value.Unsigned;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** The functions that convert a value to another type, such as {@code int("1")}. */
final class Conversions {

    private Conversions() {}

    static Object toBool(Object value) {
        if (value instanceof Boolean) {
            return value;
        }
        if (value instanceof String text) {
            switch (text) {
                case "1", "t", "T", "TRUE", "true", "True" -> {
                    return true;
                }
                case "0", "f", "F", "FALSE", "false", "False" -> {
                    return false;
                }
                default -> {
                    return Failure.conversion(value, "bool");
                }
            }
        }
        return Failure.conversion(value, "bool");
    }

    static Object toBytes(Object value) {
        return switch (value) {
            case Bytes bytes -> bytes;
            case String text -> new Bytes(Texts.utf8(text));
            default -> Failure.conversion(value, "bytes");
        };
    }

    static Object toDouble(Object value) {
        return switch (value) {
            case Double number -> number;
            case Long number -> (double) number;
            case Unsigned number -> number.toDouble();
            case String text -> {
                Double parsed = parseDouble(text);
                yield parsed == null ? Failure.conversion(value, "double") : parsed;
            }
            default -> Failure.conversion(value, "double");
        };
    }

    private static @Nullable Double parseDouble(String text) {
        String plain = text.startsWith("+") || text.startsWith("-") ? text.substring(1) : text;
        switch (plain.toLowerCase(java.util.Locale.ROOT)) {
            case "inf", "infinity" -> {
                return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
            }
            case "nan" -> {
                return plain.equals(text) ? Double.valueOf(Double.NaN) : null;
            }
            default -> {
                // Java would also accept a type suffix and surrounding whitespace
                boolean digits = !plain.isEmpty()
                        && plain.chars()
                                .allMatch(c -> c >= '0' && c <= '9'
                                        || c == '.'
                                        || c == 'e'
                                        || c == 'E'
                                        || c == '+'
                                        || c == '-');
                if (!digits) {
                    return null;
                }
                try {
                    double number = Double.parseDouble(text);
                    return Double.isInfinite(number) ? null : Double.valueOf(number);
                } catch (NumberFormatException e) {
                    return null;
                }
            }
        }
    }

    static Object toInt(Object value) {
        return switch (value) {
            case Long number -> number;
            case Unsigned number -> number.bits() < 0 ? Arithmetic.INT_OVERFLOW : (Object) number.bits();
            case Double number ->
                Double.isNaN(number) || number <= -0x1p63 || number >= 0x1p63
                        ? Arithmetic.INT_OVERFLOW
                        : (Object) (long) (double) number;
            case OffsetDateTime time -> time.toEpochSecond();
            case Duration duration -> duration.toNanos();
            case String text -> {
                try {
                    yield Long.parseLong(asciiOrEmpty(text));
                } catch (NumberFormatException e) {
                    yield Failure.conversion(value, "int");
                }
            }
            default -> Failure.conversion(value, "int");
        };
    }

    static Object toUnsigned(Object value) {
        return switch (value) {
            case Unsigned number -> number;
            case Long number -> number < 0 ? Arithmetic.UINT_OVERFLOW : new Unsigned(number);
            case Double number ->
                Double.isNaN(number) || number < 0 || number >= 0x1p64
                        ? Arithmetic.UINT_OVERFLOW
                        : new Unsigned(Numeric.toUnsignedBits(number));
            case String text -> {
                try {
                    if (text.startsWith("+")) {
                        yield Failure.conversion(value, "uint");
                    }
                    yield new Unsigned(Long.parseUnsignedLong(asciiOrEmpty(text)));
                } catch (NumberFormatException e) {
                    yield Failure.conversion(value, "uint");
                }
            }
            default -> Failure.conversion(value, "uint");
        };
    }

    /** Returns an empty string for non-ASCII input, because Java would also parse the digits of other scripts. */
    private static String asciiOrEmpty(String text) {
        return text.chars().allMatch(c -> c < 0x80) ? text : "";
    }

    static Object toStringValue(Object value) {
        return switch (value) {
            case String text -> text;
            case Boolean flag -> flag.toString();
            case Long number -> number.toString();
            case Unsigned number -> number.toString();
            case Double number -> Texts.shortDouble(number);
            case Bytes bytes -> {
                try {
                    yield StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes.content()))
                            .toString();
                } catch (CharacterCodingException e) {
                    yield new Failure("invalid UTF-8 in bytes, cannot convert to string");
                }
            }
            case OffsetDateTime time -> Texts.timestamp(time);
            case Duration duration -> Texts.seconds(duration);
            case TypeName type -> type.name();
            case Null ignored -> "null";
            case io.davit.cel.value.Opaque opaque when opaque.text() != null -> String.valueOf(opaque.text());
            default -> Failure.conversion(value, "string");
        };
    }

    static Object toDuration(Object value) {
        return switch (value) {
            case Duration duration -> duration;
            case String text -> {
                Duration parsed = Times.duration(text);
                yield parsed == null ? Failure.conversion(value, TypeName.DURATION.name()) : parsed;
            }
            default -> Failure.conversion(value, TypeName.DURATION.name());
        };
    }

    static Object toTimestamp(Object value) {
        return switch (value) {
            case OffsetDateTime time -> time;
            case Long seconds -> {
                try {
                    OffsetDateTime time =
                            java.time.Instant.ofEpochSecond(seconds).atOffset(ZoneOffset.UTC);
                    yield Times.inRange(time) ? time : Arithmetic.TIMESTAMP_OVERFLOW;
                } catch (DateTimeException e) {
                    yield Arithmetic.TIMESTAMP_OVERFLOW;
                }
            }
            case String text -> {
                OffsetDateTime parsed = Times.timestamp(text);
                yield parsed == null
                        ? Failure.conversion(value, TypeName.TIMESTAMP.name())
                        : Times.inRange(parsed) ? parsed : Arithmetic.TIMESTAMP_OVERFLOW;
            }
            default -> Failure.conversion(value, TypeName.TIMESTAMP.name());
        };
    }
}
