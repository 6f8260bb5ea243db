package io.davit.registry.crd;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.meta.ObjectMetaValidation;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import io.davit.registry.webhook.WebhookEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts objects by sending a {@code ConversionReview} to a webhook. The webhook may not change metadata other than
 * labels and annotations. An invalid response causes an internal error that describes the problem.
 *
 * <p>Lists and watches fail with that error too. kube-apiserver responds with a 429 that does not mention the webhook,
 * so its clients retry without ever learning the cause.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#webhook-request-and-response">ConversionReview</a>
 */
final class WebhookConversion implements Conversion {

    private static final Duration WEBHOOK_TIMEOUT = Duration.ofSeconds(30);
    private static final String API_GROUP = "apiextensions.k8s.io";
    private static final List<String> SUPPORTED_REVIEW_VERSIONS = List.of("v1", "v1beta1");
    private static final int BATCH_SIZE = 500;

    private final WebhookClient client;
    private final WebhookEndpoint endpoint;
    private final List<String> reviewVersions;

    WebhookConversion(WebhookClient client, JsonNode webhook) {
        this.client = client;
        this.endpoint = WebhookEndpoint.fromClientConfig(webhook.path("clientConfig"));
        this.reviewVersions = webhook.path("conversionReviewVersions").values().stream()
                .map(version -> version.asString(""))
                .filter(SUPPORTED_REVIEW_VERSIONS::contains)
                .toList();
    }

    @Override
    public boolean mayBlock() {
        return true;
    }

    @Override
    public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
        List<ObjectNode> converted = new ArrayList<>(objects.size());
        for (int from = 0; from < objects.size(); from += BATCH_SIZE) {
            converted.addAll(
                    callWebhook(objects.subList(from, Math.min(objects.size(), from + BATCH_SIZE)), apiVersion));
        }
        return converted;
    }

    private List<ObjectNode> callWebhook(List<ObjectNode> objects, String apiVersion) {
        ConversionCall call = new ConversionCall(objects, apiVersion);
        String version = reviewVersions.isEmpty() ? "" : reviewVersions.getFirst();
        if (version.isEmpty()) {
            throw conversionError("no supported conversion review versions");
        }
        String uid = UUID.randomUUID().toString();
        ObjectNode response;
        try {
            response = client.call(endpoint, call.buildReview(version, uid), WEBHOOK_TIMEOUT);
        } catch (WebhookCallException e) {
            throw call.conversionFailure(e.message());
        }
        return call.readConvertedObjects(call.extractConvertedObjects(response, version, uid));
    }

    private static ApiException conversionError(String message) {
        return new ApiException(Reason.UNKNOWN, message);
    }

    /** One webhook call and the validation of its response. */
    private record ConversionCall(List<ObjectNode> objects, String apiVersion) {

        ObjectNode buildReview(String version, String uid) {
            ObjectNode review =
                    Json.object().put("kind", "ConversionReview").put("apiVersion", API_GROUP + "/" + version);
            ArrayNode list = review.putObject("request")
                    .put("uid", uid)
                    .put("desiredAPIVersion", apiVersion)
                    .putArray("objects");
            objects.forEach(list::add);
            return review;
        }

        /** Returns the objects of a successful response. The envelope is not validated for v1beta1. */
        JsonNode extractConvertedObjects(ObjectNode review, String version, String uid) {
            JsonNode response = review.path("response");
            if (version.equals("v1")) {
                String expected = API_GROUP + "/v1, Kind=ConversionReview";
                String actual = formatGvk(review);
                if (!actual.equals(expected)) {
                    throw conversionFailure("expected webhook response of " + expected + ", got " + actual);
                }
            }
            if (!response.isObject()) {
                throw conversionFailure("no response provided");
            }
            String responseUid = response.path("uid").asString("");
            if (version.equals("v1") && !responseUid.equals(uid)) {
                throw conversionFailure(
                        "expected response.uid=" + Json.quote(uid) + ", got " + Json.quote(responseUid));
            }
            JsonNode result = response.path("result");
            String status = result.path("status").asString("");
            if (!status.equals("Success")) {
                String message = result.path("message").asString("");
                throw conversionFailure(
                        message.isEmpty() ? "response.result.status was '" + status + "', not 'Success'" : message);
            }
            return response.path("convertedObjects");
        }

        List<ObjectNode> readConvertedObjects(JsonNode converted) {
            if (converted.size() != objects.size()) {
                throw conversionError("conversion webhook for " + describeKind() + " returned " + converted.size()
                        + " objects, expected " + objects.size());
            }
            List<ObjectNode> all = new ArrayList<>(objects.size());
            for (int i = 0; i < objects.size(); i++) {
                all.add(validateConverted(i, converted.get(i)));
            }
            return all;
        }

        private ObjectNode validateConverted(int index, JsonNode converted) {
            ObjectNode original = objects.get(index);
            String messagePrefix = "conversion webhook for " + formatGvk(original)
                    + " returned invalid object at index " + index + ": ";
            if (!(converted instanceof ObjectNode object)) {
                throw conversionError(messagePrefix + "not a JSON object");
            }
            String version = object.path("apiVersion").asString("");
            if (!version.equals(apiVersion)) {
                throw conversionError(
                        messagePrefix + "invalid groupVersion (expected " + apiVersion + ", received " + version + ")");
            }
            String expected = original.path("kind").asString("");
            String actual = object.path("kind").asString("");
            if (!actual.equals(expected)) {
                throw conversionError(
                        messagePrefix + "invalid kind (expected " + expected + ", received " + actual + ")");
            }
            Meta before = Meta.of(original);
            JsonNode metadata = object.path("metadata");
            requireUnchanged(
                    original, "name", before.name(), metadata.path("name").asString(""));
            requireUnchanged(
                    original,
                    "namespace",
                    before.namespace(),
                    metadata.path("namespace").asString(""));
            requireUnchanged(original, "UID", before.uid(), metadata.path("uid").asString(""));
            String problem = restoreMetadata(original, object);
            if (problem != null) {
                throw conversionError(
                        "conversion webhook for " + formatGvk(original) + " returned invalid metadata: " + problem);
            }
            return object;
        }

        private static void requireUnchanged(ObjectNode original, String field, String expected, String actual) {
            if (!expected.equals(actual)) {
                throw conversionError("conversion webhook for " + formatGvk(original)
                        + " returned invalid object: must have the same " + field + ": " + expected + " != " + actual);
            }
        }

        ApiException conversionFailure(String reason) {
            return conversionError("conversion webhook for " + describeKind() + " failed: " + reason);
        }

        private String describeKind() {
            return formatGvk(objects.getFirst());
        }
    }

    /** A kind as upstream's messages write it, such as {@code example.com/v1, Kind=Thing}. */
    private static String formatGvk(ObjectNode object) {
        String apiVersion = object.path("apiVersion").asString("");
        String groupVersion = apiVersion.contains("/") || apiVersion.isEmpty() ? apiVersion : "/" + apiVersion;
        return (groupVersion.isEmpty() ? "/" : groupVersion) + ", Kind="
                + object.path("kind").asString("");
    }

    /**
     * Restores the original metadata, keeping the converted labels and annotations. Returns their validation errors.
     */
    private static @Nullable String restoreMetadata(ObjectNode original, ObjectNode converted) {
        JsonNode convertedMetadata = converted.get("metadata");
        if (convertedMetadata == null) {
            return "missing metadata in converted object";
        }
        if (!(convertedMetadata instanceof ObjectNode sent)) {
            return "invalid metadata of type " + GoType.nameOf(convertedMetadata) + " in converted object";
        }
        ObjectNode metadata = Meta.of(original).node().deepCopy();
        for (String field : List.of("labels", "annotations")) {
            JsonNode values = sent.get(field);
            if (values == null || values.isNull()) {
                metadata.remove(field);
                continue;
            }
            if (!(values instanceof ObjectNode map)) {
                return "invalid metadata." + field + " of type " + GoType.nameOf(values) + " in converted object";
            }
            String problem = Json.same(map, metadata.path(field)) ? null : validateLabelsOrAnnotations(field, map);
            if (problem != null) {
                return problem;
            }
            metadata.set(field, map);
        }
        converted.set("metadata", metadata);
        return null;
    }

    private static @Nullable String validateLabelsOrAnnotations(String field, ObjectNode map) {
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : map.properties()) {
            if (!entry.getValue().isString()) {
                return "metadata." + field + "[" + entry.getKey() + "] must be a string, but is "
                        + GoType.nameOf(entry.getValue()) + " in converted object";
            }
            values.put(entry.getKey(), entry.getValue().stringValue());
        }
        FieldErrors errors = new FieldErrors();
        if (field.equals("labels")) {
            ObjectMetaValidation.validateLabels(values, FieldPath.of("metadata", "labels"), errors);
        } else {
            ObjectMetaValidation.validateAnnotations(values, FieldPath.of("metadata", "annotation"), errors);
        }
        return errors.isEmpty() ? null : formatCauses(errors.causes());
    }

    private static String formatCauses(List<Cause> causes) {
        String all = causes.stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .distinct()
                .collect(Collectors.joining(", "));
        return causes.size() == 1 ? all : "[" + all + "]";
    }
}
