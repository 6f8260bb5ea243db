package io.davit.admission.webhook;

import io.davit.admission.verdict.Result;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.webhook.review.AdmissionReviews;
import io.davit.webhook.review.MalformedReviewException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the results of policies into the response of an AdmissionReview.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#response">Response</a>
 */
final class ReviewResponse {

    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String KIND = "AdmissionReview";

    private final ObjectNode response;
    private final Set<String> rejections = new LinkedHashSet<>();
    private final ArrayNode auditEntries = Json.array();
    private final List<String> appliedExceptions = new ArrayList<>();
    private Reason reason = Reason.INVALID;

    ReviewResponse(String uid) {
        this.response = Json.object().put("uid", uid);
    }

    /**
     * @throws MalformedReviewException if the body is not an AdmissionReview
     */
    static ObjectNode parseRequest(byte[] body) {
        JsonNode review;
        try {
            review = Json.mapper().readTree(body);
        } catch (JacksonException e) {
            throw new MalformedReviewException("not JSON: " + e.getOriginalMessage());
        }
        if (!review.path("apiVersion").asString("").equals(API_VERSION)
                || !review.path("kind").asString("").equals(KIND)) {
            throw new MalformedReviewException("the body is not an " + KIND + " of " + API_VERSION);
        }
        for (String field : List.of("uid", "operation", "resource", "kind")) {
            if (!review.path("request").hasNonNull(field)) {
                throw new MalformedReviewException("the " + KIND + " has no request." + field);
            }
        }
        return (ObjectNode) review.get("request");
    }

    void addResult(Result result) {
        for (Result.Violation violation : result.nonExemptViolations()) {
            String message = violation.message() + " (" + result.policy() + ")";
            switch (violation.action()) {
                case Deny -> reject(violation.reason(), message);
                case Warn -> addWarning(message);
                case Audit ->
                    auditEntries.addObject().put("policy", result.policy()).put("message", violation.message());
            }
        }
        if (!result.exceptionName().isEmpty()) {
            appliedExceptions.add(result.policy() + "=" + result.exceptionName());
        }
        // The API server prefixes each key with the webhook's name and a slash, and rejects a second slash.
        result.auditAnnotations().forEach((key, value) -> addAuditAnnotation(key.replace('/', '.'), value));
    }

    void addWarning(String message) {
        response.withArrayProperty("warnings").add(message);
    }

    /** Denies the request. The first denial determines the reason. */
    void reject(Reason statusReason, String message) {
        if (rejections.isEmpty()) {
            reason = statusReason;
        }
        rejections.add(message);
    }

    void setPatch(ArrayNode operations) {
        if (rejections.isEmpty() && !operations.isEmpty()) {
            response.put("patchType", "JSONPatch")
                    .put("patch", Base64.getEncoder().encodeToString(Json.bytes(operations)));
        }
    }

    private void addAuditAnnotation(String key, String value) {
        response.withObjectProperty("auditAnnotations").put(key, value);
    }

    AdmissionReviews.Answer build() {
        response.put("allowed", rejections.isEmpty());
        if (!rejections.isEmpty()) {
            response.putObject("status")
                    .put("code", reason.code())
                    .put("reason", reason.word())
                    .put("message", String.join("; ", rejections));
        }
        if (!auditEntries.isEmpty()) {
            addAuditAnnotation("validation_failure", Json.text(auditEntries));
        }
        if (!appliedExceptions.isEmpty()) {
            addAuditAnnotation("exceptions", String.join(", ", appliedExceptions));
        }
        ObjectNode review = Json.object().put("apiVersion", API_VERSION).put("kind", KIND);
        review.set("response", response);
        return new AdmissionReviews.Answer(rejections.isEmpty(), Json.bytes(review));
    }
}
