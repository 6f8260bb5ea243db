package io.davit.generator.crd;

import io.fabric8.kubernetes.api.model.AnyType;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Schemas of types whose JSON form cannot be derived from their class. */
final class KnownTypes {

    /** The API server's pattern for quantities. */
    private static final String QUANTITY_PATTERN =
            "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$";

    private static final Map<Class<?>, Supplier<JSONSchemaProps>> SCHEMA_FACTORIES = Map.ofEntries(
            Map.entry(Quantity.class, KnownTypes::quantitySchema),
            Map.entry(IntOrString.class, () -> TypeLimits.withRangeOf(int.class, Schemas.intOrString())),
            Map.entry(Duration.class, KnownTypes::durationSchema),
            Map.entry(io.fabric8.kubernetes.api.model.Duration.class, KnownTypes::durationSchema),
            Map.entry(Instant.class, () -> Schemas.string("date-time")),
            Map.entry(OffsetDateTime.class, () -> Schemas.string("date-time")),
            Map.entry(ZonedDateTime.class, () -> Schemas.string("date-time")),
            Map.entry(Date.class, () -> Schemas.string("date-time")),
            Map.entry(MicroTime.class, () -> Schemas.string("date-time")),
            Map.entry(LocalDate.class, () -> Schemas.string("date")),
            Map.entry(OptionalInt.class, () -> Schemas.integer("int32")),
            Map.entry(OptionalLong.class, () -> Schemas.integer("int64")),
            Map.entry(OptionalDouble.class, () -> Schemas.ofType("number")),
            Map.entry(int.class, () -> Schemas.integer("int32")),
            Map.entry(Integer.class, () -> Schemas.integer("int32")),
            Map.entry(long.class, () -> Schemas.integer("int64")),
            Map.entry(Long.class, () -> Schemas.integer("int64")),
            Map.entry(byte[].class, () -> Schemas.string("byte")),
            Map.entry(char[].class, Schemas::string),
            Map.entry(ZoneId.class, Schemas::string),
            Map.entry(Object.class, Schemas::any),
            Map.entry(AnyType.class, Schemas::any),
            Map.entry(RawExtension.class, Schemas::embeddedResource),
            Map.entry(GenericKubernetesResource.class, Schemas::embeddedResource));

    /** The tree node types of Jackson 2 and 3, by name because Jackson 3 is optional. */
    private static final Map<String, Supplier<JSONSchemaProps>> JSON_NODE_SCHEMAS = Map.of(
            "com.fasterxml.jackson.databind.JsonNode", Schemas::any,
            "com.fasterxml.jackson.databind.node.ObjectNode", KnownTypes::anyObjectSchema,
            "com.fasterxml.jackson.databind.node.ArrayNode", () -> Schemas.array(Schemas.any()),
            "tools.jackson.databind.JsonNode", Schemas::any,
            "tools.jackson.databind.node.ObjectNode", KnownTypes::anyObjectSchema,
            "tools.jackson.databind.node.ArrayNode", () -> Schemas.array(Schemas.any()));

    /** Types that are serialized as strings which only the JVM can validate. */
    private static final Set<Class<?>> TYPES_WITHOUT_SCHEMA_VALIDATION = Set.of(
            URI.class,
            URL.class,
            ZoneId.class,
            TimeZone.class,
            Locale.class,
            Currency.class,
            Charset.class,
            Pattern.class,
            Path.class,
            InetAddress.class,
            InetSocketAddress.class,
            Class.class);

    private KnownTypes() {}

    static boolean lacksSchemaValidation(Class<?> type) {
        return TYPES_WITHOUT_SCHEMA_VALIDATION.contains(type);
    }

    static Optional<JSONSchemaProps> findSchema(Class<?> type) {
        Supplier<JSONSchemaProps> factory = SCHEMA_FACTORIES.getOrDefault(type, JSON_NODE_SCHEMAS.get(type.getName()));
        if (factory != null) {
            return Optional.of(factory.get());
        }
        if (type.isInterface() && (HasMetadata.class.isAssignableFrom(type) || type == KubernetesResource.class)) {
            return Optional.of(Schemas.embeddedResource());
        }
        return TypeLimits.findPattern(type).map(pattern -> {
            JSONSchemaProps schema = Schemas.string();
            schema.setPattern(pattern);
            return schema;
        });
    }

    private static JSONSchemaProps durationSchema() {
        JSONSchemaProps schema = Schemas.string("duration");
        schema.setPattern(TypeLimits.DURATION_PATTERN);
        return schema;
    }

    private static JSONSchemaProps quantitySchema() {
        JSONSchemaProps schema = Schemas.intOrString();
        schema.setPattern(QUANTITY_PATTERN);
        return schema;
    }

    private static JSONSchemaProps anyObjectSchema() {
        JSONSchemaProps schema = Schemas.object();
        schema.setXKubernetesPreserveUnknownFields(true);
        return schema;
    }
}
