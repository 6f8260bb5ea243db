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
    private static final List<Form> DATE_TIMES = List.of(Form.SECONDS, Form.LOCAL);

    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    /** Writes a time in UTC as Kubernetes' {@code MicroTime}, which {@link Form#MICROS} reads. */
    public static String micros(Instant time) {
        return MICROS.format(time);
    }

    public static Timestamp parse(String text, Form form) throws UnreadableException {
        return new Reader(text, form).read();
    }

    /** Parses a {@code date-time} field, with or without a zone. An empty string is the Unix epoch. */
    public static Timestamp parseDateTime(String text) throws UnreadableException {
        if (text.isEmpty()) {
            return new Timestamp(LocalDateTime.of(1970, 1, 1, 0, 0), 0);
        }
        for (Form form : DATE_TIMES) {
            try {
                return parse(text, form);
            } catch (UnreadableException e) {
                if (form.equals(DATE_TIMES.getLast())) {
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
    private static final class Reader {

        private final String text;
        private final String layout;
        private final Form form;
        private int at;

        Reader(String text, Form form) {
            this.text = text;
            this.form = form;
            this.layout = form.layout;
        }

        Timestamp read() throws UnreadableException {
            int year = year();
            expect('-', "-");
            int month = inRange(number(true, "01"), 1, 12, "month");
            expect('-', "-");
            int day = number(true, "02");
            int hour = 0;
            int minute = 0;
            int second = 0;
            int nanos = 0;
            int offset = 0;
            if (form != Form.DATE) {
                expect('T', "T");
                hour = inRange(number(false, "15"), 0, 23, "hour");
                expect(':', ":");
                minute = inRange(number(true, "04"), 0, 59, "minute");
                expect(':', ":");
                second = inRange(number(true, "05"), 0, 59, "second");
                nanos = form == Form.MICROS ? sixDigits() : fraction();
                offset = form == Form.LOCAL ? 0 : zone();
            }
            if (at < text.length()) {
                throw rejected(": extra text: " + quote(text.substring(at)));
            }
            inRange(day, 1, YearMonth.of(year, month).lengthOfMonth(), "day");
            return new Timestamp(LocalDateTime.of(year, month, day, hour, minute, second, nanos), offset);
        }

        private int year() throws UnreadableException {
            if (!isDigit(at) || !isDigit(at + 1) || !isDigit(at + 2) || !isDigit(at + 3)) {
                throw cannot("2006", at);
            }
            at += 4;
            return Integer.parseInt(text, 0, 4, 10);
        }

        private int number(boolean two, String element) throws UnreadableException {
            if (!isDigit(at) || (two && !isDigit(at + 1))) {
                throw cannot(element, at);
            }
            int digits = isDigit(at + 1) ? 2 : 1;
            at += digits;
            return Integer.parseInt(text, at - digits, at, 10);
        }

        private void expect(char desired, String element) throws UnreadableException {
            if (at >= text.length() || text.charAt(at) != desired) {
                throw cannot(element, at);
            }
            at++;
        }

        /** Parses fractional seconds after a point or comma, truncating them to nanoseconds. */
        private int fraction() {
            if (!isPoint() || !isDigit(at + 1)) {
                return 0;
            }
            int start = ++at;
            while (isDigit(at)) {
                at++;
            }
            return nanos(start, at);
        }

        private int sixDigits() throws UnreadableException {
            int start = at + 1;
            boolean digits = isPoint();
            for (int i = start; i < start + 6; i++) {
                digits &= isDigit(i);
            }
            if (!digits) {
                throw cannot(".000000", at);
            }
            at = start + 6;
            return nanos(start, at);
        }

        private int nanos(int start, int end) {
            String digits = text.substring(start, Math.min(end, start + 9));
            return Integer.parseInt(digits + "0".repeat(9 - digits.length()));
        }

        private int zone() throws UnreadableException {
            int start = at;
            if (start < text.length() && text.charAt(start) == 'Z') {
                at++;
                return 0;
            }
            boolean shaped = start + 6 <= text.length()
                    && text.charAt(start + 3) == ':'
                    && isDigit(start + 1)
                    && isDigit(start + 2)
                    && isDigit(start + 4)
                    && isDigit(start + 5);
            if (!shaped) {
                throw cannot("Z07:00", start);
            }
            at = start + 6;
            int hours = Integer.parseInt(text, start + 1, start + 3, 10);
            int minutes = Integer.parseInt(text, start + 4, start + 6, 10);
            inRange(minutes, 0, 60, "time zone offset minute");
            inRange(hours, 0, 24, "time zone offset hour");
            char sign = text.charAt(start);
            if (sign != '+' && sign != '-') {
                throw cannot("Z07:00", start);
            }
            int seconds = (hours * 60 + minutes) * 60;
            return sign == '-' ? -seconds : seconds;
        }

        private boolean isPoint() {
            return at < text.length() && (text.charAt(at) == '.' || text.charAt(at) == ',');
        }

        private boolean isDigit(int index) {
            return index < text.length() && text.charAt(index) >= '0' && text.charAt(index) <= '9';
        }

        private int inRange(int value, int min, int max, String description) throws UnreadableException {
            if (value < min || value > max) {
                throw rejected(": " + description + " out of range");
            }
            return value;
        }

        private UnreadableException rejected(String reason) {
            return new UnreadableException("parsing time " + quote(text) + reason);
        }

        private UnreadableException cannot(String element, int from) {
            return new UnreadableException("parsing time " + quote(text) + " as " + quote(layout) + ": cannot parse "
                    + quote(text.substring(from)) + " as " + quote(element));
        }
    }
}
