package io.davit.test;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.crd.CrdGenerator;
import io.davit.operator.Conversion;
import io.davit.operator.runtime.api.KubernetesJson;
import io.davit.webhook.review.ConversionReviews;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.GenericTypeResolver;

/**
 * A round-trip test for conversions: converts many objects to the other version and back, and fails if any data is
 * lost.
 *
 * <p>The objects are generated deterministically from the schema of their version. No cluster is needed:
 *
 * <pre>{@code
 * @Test void convertsWithoutDataLoss() {
 *     RoundTrip.of(new CronJobVersions())
 *         .with("spec.schedule", random -> random.nextInt(60) + " 4 * * *")
 *         .verify();
 * }
 * }</pre>
 */
public final class RoundTrip {

    private static final int OBJECT_COUNT = 10_000;
    private static final long RANDOM_SEED = 20_260_101;

    private final ObjectMapper mapper = new KubernetesJson().mapper();
    private final ConversionReviews conversionReviews = new ConversionReviews(mapper);
    private final Class<? extends CustomResource<?, ?>> storageVersion;
    private final Class<? extends CustomResource<?, ?>> otherVersion;
    private final Map<String, Function<RandomGenerator, ?>> generatorsByField = new HashMap<>();

    @SuppressWarnings({"unchecked", "rawtypes"}) // The interface's type parameters guarantee the types.
    private RoundTrip(Conversion conversion) {
        Class<?>[] versions = GenericTypeResolver.resolveTypeArguments(
                AopProxyUtils.ultimateTargetClass(conversion), Conversion.class);
        if (versions == null) {
            throw new IllegalArgumentException(
                    conversion.getClass().getSimpleName() + " does not declare the type arguments of Conversion");
        }
        storageVersion = (Class<? extends CustomResource<?, ?>>) versions[0];
        otherVersion = (Class<? extends CustomResource<?, ?>>) versions[1];
        conversionReviews.register(conversion, (Class) storageVersion, (Class) otherVersion);
    }

    public static RoundTrip of(Conversion<?, ?> conversion) {
        return new RoundTrip(conversion);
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
                CrdGenerator.of(List.of(storageVersion, otherVersion)).getFirst();
        verify(crd, storageVersion, otherVersion);
        verify(crd, otherVersion, storageVersion);
    }

    /** @deprecated use {@link #verify()} */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public void losesNothing() {
        verify();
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
            verifyRoundTrip(object, from, to);
        }
    }

    private void verifyRoundTrip(ObjectNode object, Class<?> from, Class<?> to) {
        try {
            ObjectNode converted = conversionReviews.convert(object, HasMetadata.getApiVersion(to));
            JsonNode expected = normalize(object, from);
            JsonNode roundTripped =
                    normalize(conversionReviews.convert(converted, HasMetadata.getApiVersion(from)), from);
            if (!roundTripped.equals(expected)) {
                throw new AssertionError("%s loses data in a conversion to %s and back:%n%s%nbecomes%n%s%nand then%n%s"
                        .formatted(
                                HasMetadata.getVersion(from),
                                HasMetadata.getVersion(to),
                                expected,
                                converted,
                                roundTripped));
            }
        } catch (JsonProcessingException | RuntimeException e) {
            throw new AssertionError(
                    "%s cannot be converted to %s: %s%n%s"
                            .formatted(
                                    HasMetadata.getVersion(from), HasMetadata.getVersion(to), e.getMessage(), object),
                    e);
        }
    }

    /**
     * Normalizes an object through its class: a quantity of 1 becomes a string, and an absent boolean becomes false.
     */
    private JsonNode normalize(ObjectNode object, Class<?> type) throws JsonProcessingException {
        return mapper.valueToTree(mapper.treeToValue(object, type));
    }
}
