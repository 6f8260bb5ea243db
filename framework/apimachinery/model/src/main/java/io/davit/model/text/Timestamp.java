package io.davit.model.text;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/**
 * A parsed date and time with its original UTC offset.
 *
 * @param local the local date and time
 * @param offset the offset in seconds east of UTC, up to 25 hours
 * @see <a href="https://www.rfc-editor.org/rfc/rfc3339">RFC 3339</a>
 */
public record Timestamp(LocalDateTime local, int offset) {

    /** The supported layouts, written with Go's reference time. */
    public enum Form {
        /** RFC 3339, with optional fractional seconds. */
        SECONDS("2006-01-02T15:04:05Z07:00"),
        /** RFC 3339 with exactly six fractional digits. */
        MICROS("2006-01-02T15:04:05.000000Z07:00"),
        /** A date and time without an offset, interpreted as UTC. */
        LOCAL("2006-01-02T15:04:05"),
        /** A date, interpreted as midnight UTC. */
        DATE("2006-01-02");

        private final String layout;

        Form(String layout) {
            this.layout = layout;
        }
    }

    /** The layouts that the {@code date-time} format accepts. */
    private static final List<Form> DATE_TIME_LAYOUTS = List.of(Form.SECONDS, Form.LOCAL);

    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** Writes a time in UTC as Kubernetes' {@code MicroTime}, which {@link Form#MICROS} reads. */
    public static String micros(Instant time) {
        return MICROS.format(time);
    }

    public static Timestamp parse(String text, Form form) throws UnreadableException {
        return new Parser(text, form).read();
    }

    /** Parses a {@code date-time} field, with or without a zone. An empty string is the Unix epoch. */
    public static Timestamp parseDateTime(String text) throws UnreadableException {
        if (text.isEmpty()) {
            return new Timestamp(LocalDateTime.of(1970, 1, 1, 0, 0), 0);
        }
        for (Form form : DATE_TIME_LAYOUTS) {
            try {
                return parse(text, form);
            } catch (UnreadableException e) {
                if (form.equals(DATE_TIME_LAYOUTS.getLast())) {
                    throw e;
                }
            }
        }
        throw new IllegalStateException("no forms");
    }

    public Instant instant() {
        return local.toInstant(ZoneOffset.UTC).minusSeconds(offset);
    }

    /** Returns the time with its original offset, or in UTC if Java does not support that offset. */
    public OffsetDateTime withOffset() {
        return Math.abs(offset) <= ZoneOffset.MAX.getTotalSeconds()
                ? local.atOffset(ZoneOffset.ofTotalSeconds(offset))
                : instant().atOffset(ZoneOffset.UTC);
    }

    /** Quotes a string as Go's {@code time} package does, escaping every byte that is not printable ASCII. */
    static String quote(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each == '"' || each == '\\') {
                out.append('\\').append((char) each);
            } else if (each < ' ') {
                out.append("\\x")
                        .append(Character.forDigit(each >> 4 & 0xf, 16))
                        .append(Character.forDigit(each & 0xf, 16));
            } else {
                out.append((char) each);
            }
        }
        return out.append('"').toString();
    }

    /** Parses the elements of a timestamp in order. */
    private static final class Parser {

        private final String input;
        private final String layout;
        private final Form form;
        private int position;

        Parser(String input, Form form) {
            this.input = input;
            this.form = form;
            this.layout = form.layout;
        }

        Timestamp read() throws UnreadableException {
            int year = parseYear();
            expect('-', "-");
            int month = requireInRange(parseNumber(true, "01"), 1, 12, "month");
            expect('-', "-");
            int day = parseNumber(true, "02");
            int hour = 0;
            int minute = 0;
            int second = 0;
            int nanos = 0;
            int offset = 0;
            if (form != Form.DATE) {
                expect('T', "T");
                hour = requireInRange(parseNumber(false, "15"), 0, 23, "hour");
                expect(':', ":");
                minute = requireInRange(parseNumber(true, "04"), 0, 59, "minute");
                expect(':', ":");
                second = requireInRange(parseNumber(true, "05"), 0, 59, "second");
                nanos = form == Form.MICROS ? parseMicros() : parseFraction();
                offset = form == Form.LOCAL ? 0 : parseZoneOffset();
            }
            if (position < input.length()) {
                throw parseError(": extra text: " + quote(input.substring(position)));
            }
            requireInRange(day, 1, YearMonth.of(year, month).lengthOfMonth(), "day");
            return new Timestamp(LocalDateTime.of(year, month, day, hour, minute, second, nanos), offset);
        }

        private int parseYear() throws UnreadableException {
            if (!isDigit(position) || !isDigit(position + 1) || !isDigit(position + 2) || !isDigit(position + 3)) {
                throw cannotParseError("2006", position);
            }
            position += 4;
            return Integer.parseInt(input, 0, 4, 10);
        }

        private int parseNumber(boolean requireTwoDigits, String element) throws UnreadableException {
            if (!isDigit(position) || (requireTwoDigits && !isDigit(position + 1))) {
                throw cannotParseError(element, position);
            }
            int digits = isDigit(position + 1) ? 2 : 1;
            position += digits;
            return Integer.parseInt(input, position - digits, position, 10);
        }

        private void expect(char desired, String element) throws UnreadableException {
            if (position >= input.length() || input.charAt(position) != desired) {
                throw cannotParseError(element, position);
            }
            position++;
        }

        /** Parses fractional seconds after a point or comma, truncating them to nanoseconds. */
        private int parseFraction() {
            if (!isDecimalSeparator() || !isDigit(position + 1)) {
                return 0;
            }
            int start = ++position;
            while (isDigit(position)) {
                position++;
            }
            return parseNanos(start, position);
        }

        private int parseMicros() throws UnreadableException {
            int start = position + 1;
            boolean digits = isDecimalSeparator();
            for (int i = start; i < start + 6; i++) {
                digits &= isDigit(i);
            }
            if (!digits) {
                throw cannotParseError(".000000", position);
            }
            position = start + 6;
            return parseNanos(start, position);
        }

        private int parseNanos(int start, int end) {
            String digits = input.substring(start, Math.min(end, start + 9));
            return Integer.parseInt(digits + "0".repeat(9 - digits.length()));
        }

        private int parseZoneOffset() throws UnreadableException {
            int start = position;
            if (start < input.length() && input.charAt(start) == 'Z') {
                position++;
                return 0;
            }
            boolean shaped = start + 6 <= input.length()
                    && input.charAt(start + 3) == ':'
                    && isDigit(start + 1)
                    && isDigit(start + 2)
                    && isDigit(start + 4)
                    && isDigit(start + 5);
            if (!shaped) {
                throw cannotParseError("Z07:00", start);
            }
            position = start + 6;
            int hours = Integer.parseInt(input, start + 1, start + 3, 10);
            int minutes = Integer.parseInt(input, start + 4, start + 6, 10);
            requireInRange(minutes, 0, 60, "time zone offset minute");
            requireInRange(hours, 0, 24, "time zone offset hour");
            char sign = input.charAt(start);
            if (sign != '+' && sign != '-') {
                throw cannotParseError("Z07:00", start);
            }
            int seconds = (hours * 60 + minutes) * 60;
            return sign == '-' ? -seconds : seconds;
        }

        private boolean isDecimalSeparator() {
            return position < input.length() && (input.charAt(position) == '.' || input.charAt(position) == ',');
        }

        private boolean isDigit(int index) {
            return index < input.length() && input.charAt(index) >= '0' && input.charAt(index) <= '9';
        }

        private int requireInRange(int value, int min, int max, String description) throws UnreadableException {
            if (value < min || value > max) {
                throw parseError(": " + description + " out of range");
            }
            return value;
        }

        private UnreadableException parseError(String reason) {
            return new UnreadableException("parsing time " + quote(input) + reason);
        }

        private UnreadableException cannotParseError(String element, int from) {
            return new UnreadableException("parsing time " + quote(input) + " as " + quote(layout) + ": cannot parse "
                    + quote(input.substring(from)) + " as " + quote(element));
        }
    }
}
