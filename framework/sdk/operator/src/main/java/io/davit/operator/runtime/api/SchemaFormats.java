package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads everything that the API server accepts for the formats {@code duration} and {@code date-time}. Jackson accepts less, and drops offsets. */
final class SchemaFormats extends BeanDeserializerModifier {

    private static final long serialVersionUID = 1;

    /** The API server ignores case, takes any character for the decimal point, and does not look past a second T. */
    private static final Pattern DATE_TIME_PATTERN = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)t(\\d\\d:\\d\\d:\\d\\d)(?:[^t](\\d{1,9})\\d*)?(?:z|([-+])(\\d\\d):(\\d\\d))(?:t.*)?",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final Map<Class<?>, Function<String, Optional<?>>> PARSERS_BY_TYPE = Map.of(
            Duration.class, DurationCodec::parse,
            OffsetDateTime.class, SchemaFormats::parseDateTime,
            Instant.class, text -> parseDateTime(text).map(OffsetDateTime::toInstant),
            ZonedDateTime.class, text -> parseDateTime(text).map(OffsetDateTime::toZonedDateTime),
            Date.class, text -> parseDateTime(text).map(time -> Date.from(time.toInstant())));

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription description, JsonDeserializer<?> deserializer) {
        Function<String, Optional<?>> parser = PARSERS_BY_TYPE.get(description.getBeanClass());
        return parser == null ? deserializer : new FormatDeserializer(parser, deserializer);
    }

    private static Optional<OffsetDateTime> parseDateTime(String text) {
        Matcher parts = DATE_TIME_PATTERN.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDateTime local = LocalDateTime.parse(
                    parts.group(1) + "T" + parts.group(2) + (parts.group(3) == null ? "" : "." + parts.group(3)));
            int offset = parts.group(4) == null
                    ? 0
                    : Integer.parseInt(parts.group(4) + parts.group(5)) * 3600
                            + Integer.parseInt(parts.group(4) + parts.group(6)) * 60;
            return Optional.of(
                    Math.abs(offset) <= ZoneOffset.MAX.getTotalSeconds()
                            ? local.atOffset(ZoneOffset.ofTotalSeconds(offset))
                            : local.minusSeconds(offset).atOffset(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    /** Delegates to Jackson for input that the parser does not recognize. */
    private static final class FormatDeserializer extends DelegatingDeserializer {

        private static final long serialVersionUID = 1;

        private final transient Function<String, Optional<?>> parser;

        FormatDeserializer(Function<String, Optional<?>> parser, JsonDeserializer<?> delegate) {
            super(delegate);
            this.parser = parser;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
            return new FormatDeserializer(parser, delegate);
        }

        @Override
        public Object deserialize(JsonParser jsonParser, DeserializationContext context) throws IOException {
            Optional<?> parsed =
                    jsonParser.hasToken(JsonToken.VALUE_STRING) ? parser.apply(jsonParser.getText()) : Optional.empty();
            return parsed.isPresent() ? parsed.get() : super.deserialize(jsonParser, context);
        }
    }
}
