package io.davit.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.crd.CrdGenerator;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every value that a generated CRD accepts is read intact. {@code -Ddavit.seed=N} and {@code -Ddavit.values=N} try other and more values. */
class CrdSchemaDeserializationTest {

    private static final long SEED = Long.getLong("davit.seed", 1);
    private static final int VALUE_COUNT = Integer.getInteger("davit.values", 6);

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Disk.class, name = "disk"),
        @JsonSubTypes.Type(value = Bucket.class, name = "bucket")
    })
    public sealed interface Storage {}

    public record Disk(@Required @Max(100) Integer size) implements Storage {}

    @ValidationRule("!has(self.url) || self.url != 'a'")
    public record Bucket(String url, Integer size) implements Storage {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    @JsonSubTypes({@JsonSubTypes.Type(Git.class), @JsonSubTypes.Type(Image.class)})
    public sealed interface Source {}

    public record Git(String branch) implements Source {}

    public record Image(Short layers) implements Source {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.DEDUCTION)
    @JsonSubTypes({@JsonSubTypes.Type(Password.class), @JsonSubTypes.Type(Token.class)})
    public sealed interface Login {}

    public record Password(String user, String password) implements Login {}

    public record Token(String user, String token) implements Login {}

    @JsonTypeInfo(
            use = JsonTypeInfo.Id.NAME,
            include = JsonTypeInfo.As.EXISTING_PROPERTY,
            property = "mode",
            defaultImpl = Fixed.class)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Fixed.class, name = "fixed"),
        @JsonSubTypes.Type(value = Ranged.class, name = "ranged")
    })
    public abstract static class Scaling {
        public String getMode() {
            return getClass().getSimpleName().toLowerCase(Locale.ROOT);
        }
    }

    public static class Fixed extends Scaling {
        public @Nullable Integer replicas;
    }

    public static class Ranged extends Scaling {
        public @Nullable Integer most;
    }

    /** As fabric8's java-generator writes it, but without the annotation that turns off the inherited deserializer. */
    public static class Extra implements KubernetesResource {
        private static final long serialVersionUID = 1;
        private final Map<String, Object> others = new HashMap<>();
        public @Nullable String name;

        @JsonAnyGetter
        public Map<String, Object> others() {
            return others;
        }

        @JsonAnySetter
        public void other(String key, Object value) {
            others.put(key, value);
        }
    }

    public record Branch(String name) {}

    public static class Flat {
        public @Nullable Boolean on;

        @JsonUnwrapped
        public @Nullable Branch branch;
    }

    public enum Size {
        SMALL,
        @JsonProperty("large")
        LARGE
    }

    public record Percent(@JsonValue byte value) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Percent of(byte value) {
            return new Percent(value);
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    public record Spec(
            String text,
            Character character,
            Boolean flag,
            Byte tiny,
            Short small,
            Integer normal,
            Long large,
            BigInteger huge,
            Float rough,
            Double fine,
            BigDecimal exact,
            Percent percent,
            Size size,
            UUID id,
            byte[] data,
            Quantity quantity,
            IntOrString port,
            Probe probe,
            Duration duration,
            io.fabric8.kubernetes.api.model.Duration goDuration,
            Period period,
            Instant instant,
            OffsetDateTime offsetDateTime,
            ZonedDateTime zonedDateTime,
            Date date,
            MicroTime microTime,
            LocalDate localDate,
            LocalTime localTime,
            LocalDateTime localDateTime,
            OffsetTime offsetTime,
            ZoneOffset zoneOffset,
            Year year,
            YearMonth yearMonth,
            MonthDay monthDay,
            DayOfWeek weekday,
            Optional<String> optional,
            Optional<List<Integer>> optionalList,
            Optional<Storage> optionalStorage,
            OptionalInt optionalInt,
            OptionalLong optionalLong,
            OptionalDouble optionalDouble,
            Set<Size> set,
            int[] array,
            Map<String, Short> byName,
            Map<Size, String> bySize,
            Map<Integer, String> byNumber,
            Storage storage,
            List<Storage> storages,
            Disk disk,
            Source source,
            Login login,
            Scaling scaling,
            Extra extra,
            Flat flat,
            Object object,
            Map<String, Object> objects,
            AnyType anyType,
            JsonNode tree,
            ObjectNode objectTree,
            ArrayNode arrayTree,
            tools.jackson.databind.JsonNode tree3,
            tools.jackson.databind.node.ObjectNode objectTree3,
            tools.jackson.databind.node.ArrayNode arrayTree3,
            HasMetadata resource,
            List<HasMetadata> resources,
            GenericKubernetesResource generic,
            RawExtension raw) {}

    @Group("example.com")
    @Version("v1")
    public static class Sample extends CustomResource<Spec, Void> implements Namespaced {}

    /** What the values of a field mean, where one value can be written in several ways. Independent of the code under test. */
    private static final Map<String, Function<String, Object>> NORMALIZERS_BY_FIELD = Map.ofEntries(
            Map.entry("rough", Float::valueOf),
            Map.entry("id", UUID::fromString),
            Map.entry("quantity", text -> text),
            Map.entry("duration", CrdSchemaDeserializationTest::parseDuration),
            Map.entry("goDuration", CrdSchemaDeserializationTest::parseDuration),
            Map.entry("period", Period::parse),
            Map.entry("instant", CrdSchemaDeserializationTest::parseInstant),
            Map.entry("offsetDateTime", CrdSchemaDeserializationTest::parseInstant),
            Map.entry("zonedDateTime", CrdSchemaDeserializationTest::parseInstant),
            Map.entry("date", text -> parseInstant(text).truncatedTo(ChronoUnit.MILLIS)),
            Map.entry("localTime", LocalTime::parse),
            Map.entry("localDateTime", text -> LocalDateTime.parse(text.replace("Z", ""))),
            Map.entry("offsetTime", OffsetTime::parse),
            Map.entry("zoneOffset", ZoneOffset::of),
            Map.entry("year", Integer::valueOf));

    private static final KubernetesJson KUBERNETES_JSON = new KubernetesJson();
    private static final ObjectMapper MAPPER = KUBERNETES_JSON.mapper();

    private static TestServer server;
    private static ApiClient api;

    @BeforeAll
    static void start() {
        server = new TestServer();
        server.installCrds(Sample.class);
        api = new ApiClient(server.client(), KUBERNETES_JSON, Duration.ofSeconds(30));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @TestFactory
    Stream<DynamicTest> deserializesSchemaValidValuesWithoutLoss() {
        return MAPPER.valueToTree(CrdGenerator.of(List.of(Sample.class)).getFirst())
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties")
                .propertyStream()
                .map(field ->
                        dynamicTest(field.getKey(), () -> assertFieldRoundTrips(field.getKey(), field.getValue())));
    }

    private static void assertFieldRoundTrips(String field, JsonNode schema) throws IOException {
        SchemaValues values = new SchemaValues(SEED * 31 + field.hashCode());
        int accepted = 0;
        for (int attempt = 0; accepted < VALUE_COUNT && attempt < 20 * VALUE_COUNT; attempt++) {
            JsonNode stored;
            try {
                stored = dryRunCreateSample(field, values.generate(schema));
            } catch (KubernetesClientException e) {
                assertThat(e.getCode()).as(e.getMessage()).isEqualTo(422);
                continue;
            }
            accepted++;
            JsonNode read = MAPPER.readTree(MAPPER.writeValueAsString(readSpec(stored)));

            assertThat(read.properties())
                    .as("the other fields stay absent")
                    .allMatch(each -> each.getKey().equals(field)
                            || each.getValue().isEmpty() && each.getValue().isArray());
            assertThat(normalize(field, read.path(field)))
                    .as("%s: %s with seed %d", field, stored.at("/spec/" + field), SEED)
                    .isEqualTo(normalize(field, stored.at("/spec/" + field)));
        }
        assertThat(accepted).as("accepted values of " + field).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "30s, PT30S",
        "1h30m, PT1H30M",
        "-1.5h, PT-1H-30M",
        "250ms, PT0.25S",
        "0, PT0S",
        "1d12h, PT36H",
        "2 weeks, PT336H",
        "9999999h, PT9999999H",
        "PT0.5S, PT0.5S",
        "P1DT2H, PT26H"
    })
    void parsesGoAndIsoDurations(String written, Duration expected) throws IOException {
        assertThat(readSpec(dryRunCreateSample("duration", MAPPER.valueToTree(written)))
                        .duration())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            duration | "P1M"                                          | spec.duration
            duration | "1.5d"                                         | spec.duration
            duration | "1h30"                                         | spec.duration
            normal   | 3000000000                                     | spec.normal
            storage  | {"size": 1}                                    | spec.storage.type
            storage  | {"type": "disk"}                               | spec.storage
            storage  | {"type": "disk", "size": 101}                  | spec.storage.size
            storage  | {"type": "disk", "size": 1, "url": "b"}        | spec.storage
            storage  | {"type": "bucket", "url": "a"}                 | failed rule
            login    | {"user": "a"}                                  | spec.login
            source   | {"Git": {}, "Image": {}}                       | spec.source
            """)
    void rejectsValuesThatWouldDeserializeIncorrectly(String field, String value, String message) {
        assertThatThrownBy(() -> dryRunCreateSample(field, MAPPER.readTree(value)))
                .hasMessageContaining(message);
    }

    @Test
    void preservesZoneOffsetAndReadsAbsentOptionalAsEmpty() throws IOException {
        Spec spec = readSpec(dryRunCreateSample("offsetDateTime", MAPPER.valueToTree("2026-01-02T03:04:05+02:00")));

        assertThat(spec.offsetDateTime().getOffset()).isEqualTo(ZoneOffset.ofHours(2));
        assertThat(spec.optional()).isEmpty();
        assertThat(spec.optionalInt()).isEmpty();
    }

    /** The resource as the API server would store it. */
    private static JsonNode dryRunCreateSample(String field, JsonNode value) {
        ObjectNode sample =
                MAPPER.createObjectNode().put("apiVersion", "example.com/v1").put("kind", "Sample");
        sample.putObject("metadata").put("name", "a");
        sample.putObject("spec").set(field, value);
        return api.send(
                "POST",
                Kind.of(Sample.class).path("default") + "?dryRun=All",
                "application/json",
                sample,
                JsonNode.class);
    }

    private static Spec readSpec(JsonNode stored) throws IOException {
        return MAPPER.readValue(stored.toString(), Sample.class).getSpec();
    }

    private static Object normalize(String field, JsonNode value) {
        if (field.equals("set")) {
            return Set.copyOf(value.valueStream().toList());
        }
        if (NORMALIZERS_BY_FIELD.containsKey(field)) {
            return NORMALIZERS_BY_FIELD.get(field).apply(value.asText());
        }
        return value.isNumber() ? value.decimalValue().stripTrailingZeros() : value;
    }

    private static Duration parseDuration(String text) {
        if (text.matches("[-+]?[Pp].*")) {
            return Duration.parse(text);
        }
        // Part by part with the API server's parser, whose own sum overflows after 292 years.
        Duration sum = Duration.ZERO;
        for (String part : text.replaceFirst("^[-+]", "").split("(?<=[a-z] ?)(?=[0-9.])", -1)) {
            String[] countAndUnit = part.strip().split(" ?(?=[a-zµμ])", 2);
            String[] wholeAndFraction = ("0" + countAndUnit[0] + ".").split("\\.", -1);
            String unit = countAndUnit.length == 2 ? countAndUnit[1] : "s";
            try {
                long nanos = Durations.parseFreely("1" + unit).toNanos();
                sum = sum.plus(Duration.ofNanos(nanos).multipliedBy(Long.parseLong(wholeAndFraction[0])))
                        .plusNanos(new BigDecimal("0." + wholeAndFraction[1] + "0")
                                .multiply(BigDecimal.valueOf(nanos))
                                .longValue());
            } catch (UnreadableException e) {
                throw new AssertionError(text, e);
            }
        }
        return text.startsWith("-") ? sum.negated() : sum;
    }

    private static Instant parseInstant(String text) {
        String upper = text.toUpperCase(Locale.ROOT).replaceFirst("TX$", "").replace("Z", "+00:00");
        String offset = upper.substring(upper.length() - 6);
        String local = upper.substring(0, upper.length() - 6).replace(',', '.').replaceFirst("(\\.\\d{9})\\d+", "$1");
        long minutes = Long.parseLong(offset.substring(1, 3)) * 60 + Long.parseLong(offset.substring(4));
        return LocalDateTime.parse(local)
                .minusMinutes(offset.startsWith("-") ? -minutes : minutes)
                .toInstant(ZoneOffset.UTC);
    }
}
