package io.davit.registry.webhook.admission;

import io.davit.model.error.ApiException;
import io.davit.model.error.Cause;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.policy.MatchedVersion;
import io.davit.policy.PolicyRequest;
import io.davit.policy.WebhookMatcher;
import io.davit.registry.webhook.WebhookCallException;
import io.davit.registry.webhook.WebhookClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A webhook's response to an AdmissionReview.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#webhook-request-and-response">Webhook
 *     request and response</a>
 */
record AdmissionReviewResponse(AdmissionWebhook webhook, JsonNode response) {

    private static final String API_GROUP_PREFIX = "admission.k8s.io/";
    private static final String KIND = "AdmissionReview";

    private static final int MIN_ERROR_CODE = 400;

    /**
     * Sends an AdmissionReview.
     *
     * @param timeout the timeout of the call
     * @param mutating whether the response may contain a patch
     * @throws WebhookCallException if there is no valid response
     */
    static AdmissionReviewResponse call(
            WebhookClient client,
            AdmissionWebhook webhook,
            Duration timeout,
            PolicyRequest request,
            MatchedVersion matchedVersion,
            boolean mutating) {
        String uid = UUID.randomUUID().toString();
        String version = API_GROUP_PREFIX + webhook.reviewVersion();
        ObjectNode review = Json.object().put("kind", KIND).put("apiVersion", version);
        review.set("request", WebhookMatcher.toAdmissionRequest(request, matchedVersion, uid));
        ObjectNode response;
        try {
            response = client.call(webhook.endpoint(), review, timeout);
        } catch (WebhookCallException e) {
            throw new WebhookCallException("failed to call webhook: " + e.message());
        }
        String error = validationError(response, version, uid, mutating);
        if (!error.isEmpty()) {
            throw new WebhookCallException("received invalid webhook response: " + error);
        }
        return new AdmissionReviewResponse(webhook, response.path("response"));
    }

    /** Validates a response and returns the error, or an empty string. The envelope is not validated for v1beta1. */
    private static String validationError(ObjectNode result, String version, String uid, boolean mutating) {
        JsonNode response = result.path("response");
        if (!response.isObject()) {
            return "webhook response was absent";
        }
        String responseUid = response.path("uid").asString("");
        if (version.endsWith("/v1") && !responseUid.equals(uid)) {
            return "expected response.uid=" + Json.quote(uid) + ", got " + Json.quote(responseUid);
        }
        String kind = result.path("apiVersion").asString("") + ", Kind="
                + result.path("kind").asString("");
        if (version.endsWith("/v1") && !kind.equals(version + ", Kind=" + KIND)) {
            return "expected webhook response of " + version + ", Kind=" + KIND + ", got " + kind;
        }
        boolean patch = !response.path("patch").asString("").isEmpty();
        boolean type = response.hasNonNull("patchType");
        if (!mutating) {
            return patch
                    ? "validating webhook may not return response.patch"
                    : type ? "validating webhook may not return response.patchType" : "";
        }
        if (patch != type && version.endsWith("/v1")) {
            return patch
                    ? "webhook returned response.patch but not response.patchType"
                    : "webhook returned response.patchType but not response.patch";
        }
        String patchType = response.path("patchType").asString("JSONPatch");
        return patchType.equals("JSONPatch")
                ? ""
                : "webhook returned invalid response.patchType of " + Json.quote(patchType);
    }

    boolean allowed() {
        return response.path("allowed").asBoolean(false);
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        response.path("warnings").forEach(each -> warnings.add(each.asString("")));
        return warnings;
    }

    /** Returns the JSON patch operations, or null if there are none. */
    @Nullable
    ArrayNode decodePatch() {
        String encoded = response.path("patch").asString("");
        if (encoded.isEmpty()) {
            return null;
        }
        try {
            byte[] patch = Base64.getDecoder().decode(encoded.getBytes(StandardCharsets.UTF_8));
            if (Json.parse(patch) instanceof ArrayNode operations) {
                return operations.isEmpty() ? null : operations;
            }
        } catch (IllegalArgumentException | ApiException notJson) {
            // reported below
        }
        throw new WebhookCallException(
                "received invalid webhook response: response.patch is not a base64-encoded JSON patch");
    }

    /** Returns the error for a request that the webhook denied. */
    ApiException toApiException() {
        JsonNode status = response.path("status");
        String message = status.path("message").asString("");
        String reason = status.path("reason").asString("");
        String denialPrefix = "admission webhook " + Json.quote(webhook.name()) + " denied the request";
        String explanation = message.isEmpty() ? reason : message;
        return new ApiException(
                Arrays.stream(Reason.values())
                        .filter(each -> each.word().equals(reason))
                        .findFirst()
                        .orElse(Reason.UNKNOWN),
                Math.max(MIN_ERROR_CODE, status.path("code").asInt(0)),
                explanation.isEmpty() ? denialPrefix + " without explanation" : denialPrefix + ": " + explanation,
                readDetails(status.path("details")));
    }

    private static Details readDetails(JsonNode details) {
        if (!details.isObject()) {
            return Details.NONE;
        }
        List<Cause> causes = new ArrayList<>();
        details.path("causes")
                .forEach(cause -> causes.add(new Cause(
                        stringField(cause, "reason"), stringField(cause, "message"), stringField(cause, "field"))));
        return Details.of(stringField(details, "name"), stringField(details, "group"), stringField(details, "kind"))
                .withUid(stringField(details, "uid"))
                .withCauses(causes)
                .withRetryAfter(details.path("retryAfterSeconds").asInt(0));
    }

    private static String stringField(JsonNode object, String field) {
        return object.path(field).asString("");
    }
}
