package io.davit.kinds.protobuf;

import io.davit.kinds.codec.FastTimestampParser;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Converts protobuf timestamps, which are seconds and nanoseconds since 1970. An empty message is the zero time. */
final class ProtobufTimestamps {

    private static final DateTimeFormatter SECONDS_FORMAT = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'");
    private static final DateTimeFormatter MICROS_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
    private static final long ZERO_TIME_SECONDS =
            Instant.parse("0001-01-01T00:00:00Z").getEpochSecond();
    private static final long MAX_SECONDS =
            Instant.parse("9999-12-31T23:59:59Z").getEpochSecond();

    private ProtobufTimestamps() {}

    static @Nullable JsonNode read(WireReader in, boolean micro) throws MalformedProtobufException {
        if (in.isAtEnd()) {
            return null;
        }
        long seconds = 0;
        int nanos = 0;
        while (!in.isAtEnd()) {
            switch (in.readTag()) {
                case 1 -> seconds = in.readVarint();
                case 2 -> nanos = (int) in.readVarint();
                default -> in.skipField();
            }
        }
        if (seconds == ZERO_TIME_SECONDS) {
            return null;
        }
        if (seconds < ZERO_TIME_SECONDS || seconds > MAX_SECONDS || nanos < 0 || nanos > 999_999_999) {
            throw new MalformedProtobufException("Time.MarshalJSON: year outside of range [0,9999]");
        }
        OffsetDateTime time = Instant.ofEpochSecond(seconds, micro ? nanos : 0).atOffset(ZoneOffset.UTC);
        return StringNode.valueOf((micro ? MICROS_FORMAT : SECONDS_FORMAT).format(time));
    }

    static void write(String text, boolean micro, WireWriter out) {
        Instant time;
        try {
            time = FastTimestampParser.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid timestamp", e);
        }
        out.writeVarint(micro ? time.getNano() / 1000 * 1000 : 0);
        out.writeTag(2, WireReader.WIRE_TYPE_VARINT);
        out.writeVarint(time.getEpochSecond());
        out.writeTag(1, WireReader.WIRE_TYPE_VARINT);
    }
}
