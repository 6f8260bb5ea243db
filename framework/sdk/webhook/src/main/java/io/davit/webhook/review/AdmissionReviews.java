package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Admission;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code AdmissionReview} requests.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#webhook-request-and-response">Webhook
 *     request and response</a>
 */
public final class AdmissionReviews {

    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String REVIEW_KIND = "AdmissionReview";
    private static final int HTTP_UNPROCESSABLE_ENTITY = 422;

    /** A message that begins with a field, as those of Kubernetes do: {@code spec.schedule: …}. */
    private static final Pattern CAUSE_PATTERN =
            Pattern.compile("(?s)(?<field>(?:spec|metadata|data)[-\\w.\\[\\]]*): (?<message>.+)");

    private final ObjectMapper mapper;
    private final ConstraintCheck constraints;
    private final Predicate<JsonNode> isExempt;

    public AdmissionReviews(ObjectMapper mapper, ConstraintCheck constraints) {
        this(mapper, constraints, request -> false);
    }

    /** @param isExempt selects the requests that are admitted unchanged */
    public AdmissionReviews(ObjectMapper mapper, ConstraintCheck constraints, Predicate<JsonNode> isExempt) {
        this.isExempt = isExempt;
        this.mapper = mapper;
        this.constraints = constraints;
    }

    /**
     * An admission response.
     *
     * @param allowed whether the request is admitted
     */
    public record Answer(boolean allowed, byte[] body) {}

    /**
     * Handles a mutating review by applying defaults.
     *
     * @throws MalformedReviewException if the body is not a valid review
     * @throws Exception if a method fails unexpectedly
     */
    public Answer mutate(AdmissionWebhook webhook, byte[] body) throws Exception {
        ObjectNode request = parseRequest(body);
        if (isExempt.test(request)) {
            return respond(request, newResponse(true));
        }
        HasMetadata object;
        try {
            object = readObject(webhook, request.path("object"));
        } catch (UnreadableObjectException e) {
            // The validating webhook reports the error.
            return respond(request, newResponse(true));
        }
        JsonNode before = mapper.valueToTree(object);
        ObjectNode response = newResponse(true);
        try {
            JsonNode after = mapper.valueToTree(applyDefaults(webhook, object));
            ArrayNode patch = JsonPatchGenerator.compute(request.path("object"), before, after);
            if (!patch.isEmpty()) {
                response.put("patchType", "JSONPatch").put("patch", mapper.writeValueAsBytes(patch));
            }
        } catch (Stalled e) {
            return respond(request, denialResponse(request, List.of(String.valueOf(e.getMessage()))));
        } catch (Waiting e) {
            response.putArray("warnings").add(String.valueOf(e.getMessage()));
        }
        return respond(request, response);
    }

    /**
     * Handles a validating review, and reports all violations.
     *
     * @throws MalformedReviewException if the body is not a valid review
     * @throws Exception if a method fails unexpectedly
     */
    public Answer check(AdmissionWebhook webhook, byte[] body) throws Exception {
        ObjectNode request = parseRequest(body);
        if (isExempt.test(request)) {
            return respond(request, newResponse(true));
        }
        HasMetadata object;
        HasMetadata old;
        try {
            object = readObject(webhook, request.path("object"));
            old = request.path("oldObject").isObject() ? readOldObject(webhook, request.path("oldObject")) : null;
        } catch (UnreadableObjectException e) {
            return respond(request, denialResponse(request, List.of(String.valueOf(e.getMessage()))));
        }
        Admission<HasMetadata> admission = new Admission<>(
                old,
                mapper.treeToValue(request.path("userInfo"), UserInfo.class),
                request.path("dryRun").asBoolean());
        List<String> problems = new ArrayList<>(constraints.violations(object));
        if (problems.isEmpty()) {
            problems.addAll(findViolations(webhook, object, admission));
        }
        ObjectNode response = problems.isEmpty() ? newResponse(true) : denialResponse(request, problems);
        if (!admission.warnings().isEmpty()) {
            ArrayNode warnings = response.putArray("warnings");
            admission.warnings().forEach(warnings::add);
        }
        if (!admission.auditAnnotations().isEmpty()) {
            ObjectNode auditAnnotations = response.putObject("auditAnnotations");
            admission.auditAnnotations().forEach(auditAnnotations::put);
        }
        return respond(request, response);
    }

    /**
     * Denies the request unconditionally.
     *
     * @throws MalformedReviewException if the body is not a valid review
     */
    public Answer reject(byte[] body, String message) {
        ObjectNode request = parseRequest(body);
        return respond(request, denialResponse(request, List.of(message)));
    }

    private static List<String> findViolations(
            AdmissionWebhook webhook, HasMetadata object, Admission<HasMetadata> admission) throws Exception {
        List<String> problems = new ArrayList<>();
        HasMetadata defaulted;
        try {
            defaulted = applyDefaults(webhook, object);
        } catch (Stalled e) {
            return List.of(String.valueOf(e.getMessage()));
        } catch (Waiting e) {
            defaulted = object;
        }
        for (BeanMethod check : webhook.checks()) {
            try {
                check.check(defaulted, admission);
            } catch (Stalled e) {
                problems.add(String.valueOf(e.getMessage()));
            } catch (Waiting e) {
                // A method that has to wait does not make the object invalid.
                admission.warn(String.valueOf(e.getMessage()));
            }
        }
        return problems;
    }

    private static HasMetadata applyDefaults(AdmissionWebhook webhook, HasMetadata object) throws Exception {
        HasMetadata defaulted = object;
        for (BeanMethod defaults : webhook.defaults()) {
            defaulted = defaults.applyDefaults(defaulted);
        }
        return defaulted;
    }

    private ObjectNode parseRequest(byte[] body) {
        ObjectNode request = ReviewEnvelope.parseRequest(body, API_VERSION, REVIEW_KIND, mapper);
        if (!request.path("object").isObject()) {
            throw new MalformedReviewException(
                    "the AdmissionReview has no request.object; only CREATE and UPDATE are supported");
        }
        return request;
    }

    /** Thrown for an object that passes the schema but cannot be deserialized. */
    private static final class UnreadableObjectException extends Exception {

        private static final long serialVersionUID = 1;

        UnreadableObjectException(JsonProcessingException cause) {
            super(DeserializationErrors.describe(cause), cause);
        }
    }

    /** A third-party kind may be newer than its class here, which does not make the object invalid. */
    private HasMetadata readObject(AdmissionWebhook webhook, JsonNode object)
            throws UnreadableObjectException, JsonProcessingException {
        try {
            return mapper.treeToValue(object, webhook.kind().type());
        } catch (JsonProcessingException e) {
            if (CustomResource.class.isAssignableFrom(webhook.kind().type())) {
                throw new UnreadableObjectException(e);
            }
            throw e;
        }
    }

    /** An unreadable stored object must not block the update that corrects it. */
    private @Nullable HasMetadata readOldObject(AdmissionWebhook webhook, JsonNode object)
            throws JsonProcessingException {
        try {
            return readObject(webhook, object);
        } catch (UnreadableObjectException e) {
            return null;
        }
    }

    private ObjectNode newResponse(boolean allowed) {
        return mapper.createObjectNode().put("allowed", allowed);
    }

    /** Builds a denial in the format of a schema validation error, so that clients display both alike. */
    private ObjectNode denialResponse(ObjectNode request, List<String> problems) {
        ObjectNode response = newResponse(false);
        ObjectNode status = response.putObject("status")
                .put("code", HTTP_UNPROCESSABLE_ENTITY)
                .put("reason", "Invalid")
                .put("message", String.join("; ", problems));
        List<Matcher> causes = problems.stream().map(CAUSE_PATTERN::matcher).toList();
        // If a Status has details, kubectl shows only the causes.
        if (causes.stream().allMatch(Matcher::matches)) {
            ArrayNode list = status.putObject("details")
                    .put("name", request.path("name").asText())
                    .put("group", request.path("kind").path("group").asText())
                    .put("kind", request.path("kind").path("kind").asText())
                    .putArray("causes");
            causes.forEach(cause -> list.addObject()
                    .put("reason", "FieldValueInvalid")
                    .put("message", cause.group("message"))
                    .put("field", cause.group("field")));
        }
        return response;
    }

    private Answer respond(ObjectNode request, ObjectNode response) {
        return new Answer(
                response.path("allowed").asBoolean(),
                ReviewEnvelope.serializeResponse(API_VERSION, REVIEW_KIND, request, response, mapper));
    }
}
