package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.model.selector.LabelSelector;
import io.davit.operator.Admission;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.davit.operator.runtime.api.UnconvertedValue;
import io.davit.operator.runtime.state.InstallationMark;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authentication.UserInfo;
import io.fabric8.kubernetes.client.CustomResource;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles {@code AdmissionReview} requests.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#webhook-request-and-response">Webhook
 *     request and response</a>
 */
public final class AdmissionReviews {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionReviews.class);

    private static final String API_VERSION = "admission.k8s.io/v1";
    private static final String REVIEW_KIND = "AdmissionReview";
    private static final int HTTP_UNPROCESSABLE_ENTITY = 422;

    /** A message that begins with a field, as those of Kubernetes do: {@code spec.schedule: …}. */
    private static final Pattern CAUSE_PATTERN =
            Pattern.compile("(?s)(?<field>(?:spec|metadata|data)[-\\w.\\[\\]]*): (?<message>.+)");

    private final ObjectMapper mapper;
    private final ConstraintCheck constraints;
    private final BiPredicate<AdmissionWebhook, JsonNode> isExempt;
    private final Function<String, @Nullable String> objectReader;

    /** Creates a handler that cannot read objects, and therefore fails for the {@code scale} subresource. */
    public AdmissionReviews(ObjectMapper mapper, ConstraintCheck constraints) {
        this(mapper, constraints, (webhook, request) -> false, path -> null);
    }

    /**
     * @param isExempt selects the requests that are admitted unchanged
     * @param objectReader returns the JSON at an API path, or null if there is none
     */
    public AdmissionReviews(
            ObjectMapper mapper,
            ConstraintCheck constraints,
            BiPredicate<AdmissionWebhook, JsonNode> isExempt,
            Function<String, @Nullable String> objectReader) {
        this.isExempt = isExempt;
        this.objectReader = objectReader;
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
        if (isExempt.test(webhook, request)) {
            return respond(request, newResponse(true));
        }
        Update update = Update.of(request);
        ObjectNode response = newResponse(true);
        try {
            List<JsonNode> patch = permittedPatch(webhook, update);
            if (!patch.isEmpty()) {
                response.put("patchType", "JSONPatch").put("patch", mapper.writeValueAsBytes(patch));
            }
        } catch (UnreadableObjectException e) {
            // The validating webhook reports the error.
        } catch (Stalled e) {
            // For an existing object, the validating webhook decides whether the violation is new.
            if (!update.keepsContent()) {
                return respond(request, denialResponse(request, List.of(String.valueOf(e.getMessage()))));
            }
        } catch (Waiting e) {
            response.putArray("warnings").add(String.valueOf(e.getMessage()));
        }
        return respond(request, response);
    }

    private List<JsonNode> permittedPatch(AdmissionWebhook webhook, Update update) throws Exception {
        if (!update.requested().isObject()
                || findUnconvertedValue(webhook, update.requested()).isPresent()) {
            return List.of();
        }
        ArrayNode patch = computePatch(webhook, update.requested());
        if (patch.isEmpty() || !update.stored().isObject()) {
            return patch.valueStream().toList();
        }
        Set<JsonNode> missed = new HashSet<>();
        try {
            if (update.keepsContent()) {
                computePatch(webhook, update.stored()).forEach(missed::add);
            }
        } catch (RuntimeException | UnreadableObjectException e) {
            logFailureForStoredObject(webhook, e);
        }
        return update.permittedOperations(
                patch, missed, ImmutableFields.of(webhook.kind().type(), update.stored(), mapper));
    }

    private ArrayNode computePatch(AdmissionWebhook webhook, JsonNode json) throws Exception {
        HasMetadata object = readObject(webhook, json);
        JsonNode before = mapper.valueToTree(object);
        return JsonPatchGenerator.compute(json, before, mapper.valueToTree(applyDefaults(webhook, object)));
    }

    /**
     * Handles a validating review, and reports all violations. If an update changes only the metadata, the violations
     * that the stored object already has become warnings.
     *
     * @throws MalformedReviewException if the body is not a valid review
     * @throws Exception if a method fails unexpectedly
     */
    public Answer check(AdmissionWebhook webhook, byte[] body) throws Exception {
        ObjectNode request = parseRequest(body);
        if (isExempt.test(webhook, request)) {
            return respond(request, newResponse(true));
        }
        boolean scales = request.path("subResource").asText().equals("scale");
        Update update = scales ? scaleUpdate(webhook, request) : Update.of(request);
        if (scales && !isSelected(webhook, update.stored())) {
            return respond(request, newResponse(true));
        }
        Admission.Operation operation = operationOf(request);
        HasMetadata old = update.stored().isObject() ? readOldObject(webhook, update.stored()) : null;
        UserInfo user = mapper.treeToValue(request.path("userInfo"), UserInfo.class);
        Supplier<Admission<HasMetadata>> admissions = () ->
                new Admission<>(operation, old, user, request.path("dryRun").asBoolean());
        Validation validation;
        if (operation == Admission.Operation.DELETE) {
            // If the object is unreadable, the failure policy decides.
            validation = new Validation(List.of());
            validation.runChecks(webhook, readObject(webhook, update.stored()), admissions);
        } else {
            validation = validate(webhook, update.requested(), admissions, update.keepsContent());
        }
        if (!validation.violations().isEmpty() && update.keepsContent()) {
            validation.ratchet(validateStored(webhook, update.stored(), user));
        }
        ObjectNode response = validation.violations().isEmpty()
                ? newResponse(true)
                : denialResponse(request, validation.violations());
        if (!validation.warnings().isEmpty()) {
            ArrayNode warnings = response.putArray("warnings");
            validation.warnings().forEach(warnings::add);
        }
        if (!validation.auditAnnotations().isEmpty()) {
            ObjectNode auditAnnotations = response.putObject("auditAnnotations");
            validation.auditAnnotations().forEach(auditAnnotations::put);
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

    /** If the resource changes meanwhile, the API server rejects the request or sends another review. */
    private Update scaleUpdate(AdmissionWebhook webhook, JsonNode request) throws JsonProcessingException {
        // Every operator may list its resources, but not every one may get them.
        String selector =
                UncachedMetadataReader.nameSelector(request.path("name").asText());
        String path = webhook.kind().path(request.path("namespace").asText()) + "?fieldSelector="
                + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        JsonNode stored = mapper.readTree(Objects.requireNonNullElse(objectReader.apply(path), "{}"))
                .at("/items/0");
        if (!stored.isObject()) {
            throw new IllegalStateException("cannot read " + path);
        }
        return ScaleSubresource.of(webhook.kind().type())
                .orElseThrow(() -> new MalformedReviewException("the kind has no scale subresource"))
                .toUpdate(request, stored);
    }

    /** A Scale has no labels, so the API server cannot apply the selector to it. */
    private static boolean isSelected(AdmissionWebhook webhook, JsonNode object) {
        Map<String, String> labels = new HashMap<>();
        object.at("/metadata/labels").forEachEntry((key, value) -> labels.put(key, value.asText()));
        LabelSelector selector = LabelSelector.parse(webhook.settings().objectSelector());
        return selector.matches(labels)
                || object.at("/metadata/annotations")
                        .propertyStream()
                        .anyMatch(each -> InstallationMark.lists(
                                each.getKey(), each.getValue().asText(), selector));
    }

    private static Admission.Operation operationOf(JsonNode request) {
        if (request.path("operation").asText().equals("DELETE")) {
            return Admission.Operation.DELETE;
        }
        return request.path("oldObject").isObject() ? Admission.Operation.UPDATE : Admission.Operation.CREATE;
    }

    /** Judges the stored object as if it were created, which leaves out the rules about changes. */
    private Validation validateStored(AdmissionWebhook webhook, JsonNode stored, UserInfo user) throws Exception {
        try {
            return validate(webhook, stored, () -> new Admission<>(null, user, true), true);
        } catch (RuntimeException e) {
            logFailureForStoredObject(webhook, e);
            return new Validation(List.of()); // no violation is known to be old
        }
    }

    /** @param exhaustive whether the checks run after a violated constraint, so that an old violation hides no new one */
    private Validation validate(
            AdmissionWebhook webhook, JsonNode json, Supplier<Admission<HasMetadata>> admissions, boolean exhaustive)
            throws Exception {
        HasMetadata object;
        try {
            object = readObject(webhook, json);
        } catch (UnreadableObjectException e) {
            return new Validation(List.of(String.valueOf(e.getMessage())));
        }
        List<String> violations =
                new ArrayList<>(findUnconvertedValue(webhook, json).stream().toList());
        violations.addAll(constraints.violations(object));
        try {
            if (violations.isEmpty()) {
                object = applyDefaults(webhook, object);
            }
        } catch (Stalled e) {
            violations.add(String.valueOf(e.getMessage()));
        } catch (Waiting e) {
            // The checks receive the object without its defaults.
        }
        Validation validation = new Validation(violations);
        if (violations.isEmpty() || exhaustive) {
            validation.runChecks(webhook, object, admissions);
        }
        return validation;
    }

    private static Optional<String> findUnconvertedValue(AdmissionWebhook webhook, JsonNode object) {
        return CustomResource.class.isAssignableFrom(webhook.kind().type())
                ? UnconvertedValue.findProblem(object)
                : Optional.empty();
    }

    private static HasMetadata applyDefaults(AdmissionWebhook webhook, HasMetadata object) throws Exception {
        HasMetadata defaulted = object;
        for (BeanMethod defaults : webhook.defaults()) {
            defaulted = defaults.applyDefaults(defaulted);
        }
        return defaulted;
    }

    private ObjectNode parseRequest(byte[] body) {
        ObjectNode request = ReviewEnvelope.parseRequest(body, API_VERSION, REVIEW_KIND, mapper::readTree);
        String field = operationOf(request) == Admission.Operation.DELETE ? "oldObject" : "object";
        if (!request.path(field).isObject()) {
            throw new MalformedReviewException("the AdmissionReview has no request." + field);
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
    private @Nullable HasMetadata readOldObject(AdmissionWebhook webhook, JsonNode json) throws Exception {
        HasMetadata old;
        try {
            old = readObject(webhook, json);
        } catch (UnreadableObjectException e) {
            return null;
        }
        try {
            // The operator has run with the defaults, even if they were never stored.
            return webhook.settings().mandatory() ? applyDefaults(webhook, old) : old;
        } catch (RuntimeException e) {
            logFailureForStoredObject(webhook, e);
            return old;
        }
    }

    /** The review continues, because the update may be the one that corrects the object. */
    private static void logFailureForStoredObject(AdmissionWebhook webhook, Exception failure) {
        if (failure instanceof Stalled || failure instanceof Waiting || failure instanceof UnreadableObjectException) {
            LOG.debug("The webhook {} does not accept the stored object: {}", webhook.name(), failure.getMessage());
        } else {
            LOG.warn(
                    "The webhook {} failed for the stored object, and reviews only the update",
                    webhook.name(),
                    failure);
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
