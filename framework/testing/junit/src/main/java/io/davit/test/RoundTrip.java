package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Conversion;
import io.davit.operator.FieldConversion;
import io.davit.operator.plan.ConvertedVersions;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.operator.runtime.conversion.Conversions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A round-trip test for conversions: converts many objects to the other version and back, and fails if any data is
 * lost.
 *
 * <p>The objects are generated deterministically from the schema of their version. Parts of them are converted too,
 * as in a server-side apply. No cluster is needed:
 *
 * <pre>{@code
 * @Test void convertsWithoutDataLoss() {
 *     RoundTrip.of(new CronJobVersions().cronJobConversion())
 *         .with("spec.schedule", random -> random.nextInt(60) + " 4 * * *")
 *         .verify();
 * }
 * }</pre>
 */
public final class RoundTrip {

    private static final int OBJECT_COUNT = 10_000;
    private static final int OBJECTS_PER_PARTIAL_OBJECT = 10;
    private static final long RANDOM_SEED = 20_260_101;

    private final ObjectMapper mapper = new KubernetesJson().mapper();
    private final Conversions conversions;
    private final ConvertedVersions versions;
    private final @Nullable FieldConversion<?, ?> declaration;
    private final Map<String, Function<RandomGenerator, ?>> generatorsByField = new HashMap<>();

    private RoundTrip(Object conversion, ConvertedVersions versions) {
        this.conversions = new Conversions(mapper, List.of(conversion));
        this.versions = versions;
        this.declaration = conversion instanceof FieldConversion<?, ?> fields ? fields : null;
    }

    /** Tests that the bean's own methods lose nothing, because a field that they leave out was probably forgotten. */
    public static RoundTrip of(Conversion<?, ?> conversion) {
        return new RoundTrip(conversion, Conversions.versionsOf(conversion));
    }

    /** Tests that the rules cover the differences between the two schemas, and that the functions accept every value. */
    public static RoundTrip of(FieldConversion<?, ?> conversion) {
        return new RoundTrip(conversion, new ConvertedVersions(conversion.older(), conversion.newer()));
    }

    /**
     * Provides a generator for a field whose valid values the schema does not fully describe.
     *
     * @param field its path in both versions, such as {@code spec.schedule}
     */
    public RoundTrip with(String field, Function<RandomGenerator, String> values) {
        generatorsByField.put(field, values);
        return this;
    }

    /** Converts 10,000 objects of each version. */
    public void verify() {
        CustomResourceDefinition crd =
                CrdGenerator.ofVersions(versions.classes().toList());
        List<String> differences = declaration == null ? List.of() : UncoveredDifferences.find(crd, declaration);
        if (!differences.isEmpty()) {
            throw new AssertionError(
                    "the conversion does not cover these differences:\n" + String.join("\n", differences));
        }
        verify(crd, versions.first(), versions.second());
        verify(crd, versions.second(), versions.first());
    }

    private void verify(CustomResourceDefinition crd, Class<?> from, Class<?> to) {
        JSONSchemaProps schema = crd.getSpec().getVersions().stream()
                .filter(version -> version.getName().equals(HasMetadata.getVersion(from)))
                .findFirst()
                .orElseThrow()
                .getSchema()
                .getOpenAPIV3Schema();
        RandomObjects objects = new RandomObjects(new Random(RANDOM_SEED), generatorsByField);
        for (int i = 0; i < OBJECT_COUNT; i++) {
            ObjectNode object = (ObjectNode) objects.randomValue(schema, "");
            object.put("apiVersion", HasMetadata.getApiVersion(from)).put("kind", HasMetadata.getKind(from));
            object.putObject("metadata").put("name", "object-" + i);
            verifyCompleteObject(object, from, to);
            if (i % OBJECTS_PER_PARTIAL_OBJECT == 0) {
                ObjectNode partial =
                        objects.randomPart(object).setAll(object.deepCopy().retain("apiVersion", "kind", "metadata"));
                verifyWayBack(
                        partial,
                        conversions.convert(partial, HasMetadata.getApiVersion(to), (field, cause) -> {}),
                        each -> each);
            }
        }
    }

    private void verifyCompleteObject(ObjectNode object, Class<?> from, Class<?> to) {
        ObjectNode converted = conversions.convert(object, HasMetadata.getApiVersion(to), (field, cause) -> {
            throw new AssertionError(
                    "%s cannot be converted to %s: %s: %s%n%s"
                            .formatted(
                                    HasMetadata.getVersion(from),
                                    HasMetadata.getVersion(to),
                                    field,
                                    cause.getMessage(),
                                    object),
                    cause);
        });
        if (declaration == null && Conversions.removePreservedValues(converted, from)) {
            verifyWayBack(object, converted, each -> normalize(each, from));
        } else {
            verifyWayBack(object, converted, each -> each);
        }
    }

    private void verifyWayBack(ObjectNode object, ObjectNode converted, UnaryOperator<ObjectNode> normalization) {
        String apiVersion = object.path("apiVersion").asText();
        JsonNode expected = normalization.apply(object.deepCopy()).without("metadata");
        JsonNode actual = normalization
                .apply(conversions.convert(converted, apiVersion, (field, cause) -> {}))
                .without("metadata");
        if (Digest.compute(actual) != Digest.compute(expected)) {
            throw new AssertionError("%s loses data in a conversion to %s and back:%n%s%nbecomes%n%s%nand then%n%s"
                    .formatted(versionOf(object), versionOf(converted), expected, converted, actual));
        }
    }

    private static String versionOf(ObjectNode object) {
        String apiVersion = object.path("apiVersion").asText();
        return apiVersion.substring(apiVersion.indexOf('/') + 1);
    }

    /**
     * Normalizes an object through its class: a quantity of 1 becomes a string, and an absent boolean becomes false.
     */
    private ObjectNode normalize(ObjectNode object, Class<?> type) {
        return mapper.valueToTree(mapper.convertValue(object, type));
    }
}
