package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Conversion;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code ConversionReview} requests with the application's {@link Conversion} beans, using the storage version
 * as the hub.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#webhook-request-and-response">ConversionReview</a>
 */
public final class ConversionReviews {

    private static final String API_VERSION = "apiextensions.k8s.io/v1";
    private static final String REVIEW_KIND = "ConversionReview";

    /** The status fields that the operator runtime writes, whether or not the class declares them. */
    private static final List<String> PRESERVED_STATUS_FIELDS = List.of("conditions", "observedGeneration");

    private final ObjectMapper mapper;
    private final Map<String, SpokeVersion> spokeVersions = new HashMap<>();
    private final Set<String> crdNames = new TreeSet<>();

    public ConversionReviews(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** A spoke version, with its conversions to and from the storage version. */
    private record SpokeVersion(String storageVersion, ConversionStep toStored, ConversionStep fromStored) {}

    /** A conversion from one class to another. */
    private record ConversionStep(
            Class<? extends CustomResource<?, ?>> sourceType,
            String targetApiVersion,
            Function<CustomResource<?, ?>, CustomResource<?, ?>> conversion) {}

    /** Adds a bean, for the two classes that it converts between. */
    @SuppressWarnings("unchecked") // The classes are those of the bean's type parameters.
    public <S extends CustomResource<?, ?>, O extends CustomResource<?, ?>> void register(
            Conversion<S, O> bean, Class<S> stored, Class<O> other) {
        String storedVersion = HasMetadata.getApiVersion(stored);
        String otherVersion = HasMetadata.getApiVersion(other);
        spokeVersions.put(
                versionKey(otherVersion, HasMetadata.getKind(other)),
                new SpokeVersion(
                        storedVersion,
                        new ConversionStep(other, storedVersion, object -> bean.toStored((O) object)),
                        new ConversionStep(stored, otherVersion, object -> bean.fromStored((S) object))));
        crdNames.add(CustomResource.getCRDName(other));
    }

    /** Returns the names of the CRDs that are converted, such as {@code cronjobs.batch.example.com}. */
    public Set<String> crdNames() {
        return crdNames;
    }

    /**
     * @throws MalformedReviewException if the body is not a valid review
     */
    public byte[] handle(byte[] body) {
        ObjectNode request = ReviewEnvelope.parseRequest(body, API_VERSION, REVIEW_KIND, mapper);
        String desired = request.path("desiredAPIVersion").asText();
        ObjectNode response = mapper.createObjectNode();
        ArrayNode converted = response.putArray("convertedObjects");
        ObjectNode result = response.putObject("result").put("status", "Success");
        for (JsonNode object : request.path("objects")) {
            try {
                converted.add(convert((ObjectNode) object, desired));
            } catch (Exception e) {
                response.remove("convertedObjects");
                result.put("status", "Failure").put("message", describe(object) + ": " + failureMessage(e));
                break;
            }
        }
        return ReviewEnvelope.serializeResponse(API_VERSION, REVIEW_KIND, request, response, mapper);
    }

    /** Converts an object to another version of its kind. */
    public ObjectNode convert(ObjectNode object, String desired) throws JsonProcessingException {
        String existing = object.path("apiVersion").asText();
        if (existing.equals(desired)) {
            return object;
        }
        String kind = object.path("kind").asText();
        SpokeVersion from = spokeVersions.get(versionKey(existing, kind));
        SpokeVersion to = spokeVersions.get(versionKey(desired, kind));
        if ((from == null ? existing : from.storageVersion()).equals(to == null ? desired : to.storageVersion())) {
            ObjectNode stored = from == null ? object : convert(object, from.toStored());
            return to == null ? stored : convert(stored, to.fromStored());
        }
        throw new MalformedReviewException(
                "no Conversion bean converts %s from %s to %s".formatted(kind, existing, desired));
    }

    private ObjectNode convert(ObjectNode object, ConversionStep step) throws JsonProcessingException {
        CustomResource<?, ?> created = step.conversion().apply(mapper.treeToValue(object, step.sourceType()));
        ObjectNode written = mapper.valueToTree(created);
        ObjectNode converted = mapper.createObjectNode();
        converted.put("apiVersion", step.targetApiVersion());
        converted.set("kind", object.get("kind"));
        converted.set("metadata", mergeMetadata(object.path("metadata"), written.path("metadata")));
        written.properties().stream()
                .filter(field -> !converted.has(field.getKey()))
                .forEach(field -> converted.set(field.getKey(), field.getValue()));
        copyPreservedStatusFields(object.get("status"), converted);
        return converted;
    }

    /**
     * Returns the original metadata plus the labels and annotations that the conversion added, which may hold data that
     * the target version cannot represent.
     */
    private static JsonNode mergeMetadata(JsonNode before, JsonNode created) {
        if (!(before instanceof ObjectNode existing)) {
            return before;
        }
        ObjectNode metadata = existing.deepCopy();
        for (String field : List.of("labels", "annotations")) {
            if (created.path(field) instanceof ObjectNode added && !added.isEmpty()) {
                metadata.withObjectProperty(field).setAll(added);
            }
        }
        return metadata;
    }

    private static void copyPreservedStatusFields(@Nullable JsonNode before, ObjectNode converted) {
        if (!(before instanceof ObjectNode existing)) {
            return;
        }
        for (String field : PRESERVED_STATUS_FIELDS) {
            if (existing.has(field) && !converted.path("status").has(field)) {
                converted.withObjectProperty("status").set(field, existing.get(field));
            }
        }
    }

    private static String versionKey(String apiVersion, String kind) {
        return apiVersion + " " + kind;
    }

    private static String describe(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        String namespace = metadata.path("namespace").asText();
        return "%s %s%s"
                .formatted(
                        object.path("kind").asText(),
                        namespace.isEmpty() ? "" : namespace + "/",
                        metadata.path("name").asText());
    }

    private static String failureMessage(Exception problem) {
        return problem instanceof JsonProcessingException unreadable
                ? DeserializationErrors.describe(unreadable)
                : problem.getMessage() == null ? problem.getClass().getSimpleName() : problem.getMessage();
    }
}
