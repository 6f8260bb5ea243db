package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads durations as Kubernetes users write them: {@code 1h30m}, {@code -1.5s}, {@code 2 days}.
 *
 * <p>{@link Durations} resolves only the units, because it overflows after 292 years and skips unknown text, as the
 * API server does.
 *
 * @see <a href="https://pkg.go.dev/time#ParseDuration">Go's form</a>
 */
final class DurationCodec {

    private static final Pattern COMPONENT_PATTERN =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{0,19})?|\\.[0-9]{1,19}) ?([A-Za-zµμ]{1,20}) ?");

    private DurationCodec() {}

    /** Returns empty for any other format, such as ISO 8601. */
    static Optional<Duration> parse(String text) {
        int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        if (text.substring(start).equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        Duration sum = Duration.ZERO;
        Matcher part = COMPONENT_PATTERN.matcher(text);
        try {
            do {
                if (!part.region(start, text.length()).lookingAt()) {
                    return Optional.empty();
                }
                sum = sum.plus(multiply(new BigDecimal(part.group(1)), Durations.parseFreely("1" + part.group(2))));
                start = part.end();
            } while (start < text.length());
        } catch (UnreadableException | ArithmeticException e) {
            return Optional.empty();
        }
        return Optional.of(text.startsWith("-") ? sum.negated() : sum);
    }

    private static Duration multiply(BigDecimal count, Duration unit) {
        BigDecimal seconds = count.multiply(BigDecimal.valueOf(unit.toNanos(), 9));
        return Duration.ofSeconds(
                seconds.toBigInteger().longValueExact(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    /**
     * Deserializes fabric8's class like a {@link Duration}, because its own parser reads {@code 1.5h} as five hours.
     */
    static final class Fabric8Deserializer extends JsonDeserializer<io.fabric8.kubernetes.api.model.Duration> {
        @Override
        public io.fabric8.kubernetes.api.model.Duration deserialize(JsonParser parser, DeserializationContext context)
                throws IOException {
            return new io.fabric8.kubernetes.api.model.Duration(
                    parser.hasToken(JsonToken.VALUE_NUMBER_INT)
                            ? Duration.ofNanos(parser.getLongValue())
                            : context.readValue(parser, Duration.class));
        }
    }

    /** Writes fabric8's class as Go's {@code metav1.Duration} reads it. */
    static final class Fabric8Serializer extends JsonSerializer<io.fabric8.kubernetes.api.model.Duration> {
        @Override
        public void serialize(
                io.fabric8.kubernetes.api.model.Duration value, JsonGenerator generator, SerializerProvider provider)
                throws IOException {
            Duration duration = value.getDuration();
            if (duration == null) {
                generator.writeNull();
            } else {
                // PT1H30M0.5S becomes 1h30m0.5s.
                String parts = duration.abs().toString().substring(2).toLowerCase(Locale.ROOT);
                generator.writeString(duration.isNegative() ? "-" + parts : parts);
            }
        }
    }
}
