package io.davit.apiserver.request;

import io.davit.kinds.codec.KindCodec;
import io.davit.model.GroupVersionKind;
import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.registry.write.DeleteRequest;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of a delete or deletecollection request. They are read from the body or, if there is none, from the
 * query, never from both.
 *
 * @param gracePeriodSeconds null if unset
 * @param propagationPolicy {@code Foreground}, {@code Background} or {@code Orphan}; null if unset
 * @param orphanDependents the deprecated form of the policy; null if unset
 * @param uid a precondition; null when there is none
 * @param resourceVersion a precondition; null when there is none
 * @param ignoreReadError whether to delete the object if, and only if, its stored value is unreadable
 */
public record DeleteOptions(
        boolean dryRun,
        @Nullable Long gracePeriodSeconds,
        @Nullable String propagationPolicy,
        @Nullable Boolean orphanDependents,
        @Nullable String uid,
        @Nullable String resourceVersion,
        boolean ignoreReadError) {

    private static final String IGNORE_READ_ERROR_FIELD = "ignoreStoreReadErrorWithClusterBreakingPotential";
    private static final String KIND = "DeleteOptions";
    private static final KindCodec CODEC =
            Objects.requireNonNull(KindCodec.forKind(new GroupVersionKind("meta.k8s.io", "v1", KIND)));
    private static final Pattern BODY_ERROR_PREFIX_PATTERN =
            Pattern.compile("^\\S+ in version \"[^\"]*\" cannot be handled as a \\S+: ");

    /** Reads and validates the options of a request without a body. */
    public static DeleteOptions parse(Query query) {
        Long grace = query.longValue("gracePeriodSeconds");
        String policy = query.has("propagationPolicy") ? query.firstValue("propagationPolicy") : null;
        String uid = query.firstValue("uid");
        String version = query.firstValue("resourceVersion");
        return validate(
                query.allValues("dryRun"),
                grace,
                policy,
                query.optionalBooleanValue("orphanDependents"),
                uid.isEmpty() ? null : uid,
                version.isEmpty() ? null : version,
                Boolean.TRUE.equals(query.optionalBooleanValue(IGNORE_READ_ERROR_FIELD)));
    }

    /** Reads and validates the options in a body. The query is ignored. */
    public static DeleteOptions parse(JsonNode body) {
        ObjectNode options = decode(body);
        JsonNode preconditions = options.path("preconditions");
        return validate(
                options.path("dryRun")
                        .valueStream()
                        .map(each -> each.asString(""))
                        .toList(),
                options.hasNonNull("gracePeriodSeconds")
                        ? (Long) options.path("gracePeriodSeconds").longValue()
                        : null,
                stringField(options, "propagationPolicy"),
                options.hasNonNull("orphanDependents")
                        ? (Boolean) options.path("orphanDependents").booleanValue()
                        : null,
                stringField(preconditions, "uid"),
                stringField(preconditions, "resourceVersion"),
                options.path(IGNORE_READ_ERROR_FIELD).asBoolean(false));
    }

    private static ObjectNode decode(JsonNode body) {
        String kind = body.path("kind").asString("");
        if (!kind.isEmpty() && !kind.equals(KIND)) {
            String version = body.path("apiVersion").asString("");
            throw ApiException.badRequest("no kind " + Json.quote(kind) + " is registered for version "
                    + Json.quote(version.isEmpty() ? "meta.k8s.io/v1" : version)
                    + " in scheme \"pkg/runtime/scheme.go:111\"");
        }
        JsonNode read = body;
        if (body instanceof ObjectNode object && object.path("apiVersion").isString()) {
            // options are accepted with any apiVersion, even an unknown one
            read = object.deepCopy().without("apiVersion");
        }
        try {
            return CODEC.decode(read).object();
        } catch (ApiException e) {
            throw ApiException.badRequest(
                    BODY_ERROR_PREFIX_PATTERN.matcher(e.message()).replaceFirst(""));
        }
    }

    private static @Nullable String stringField(JsonNode object, String field) {
        return object.hasNonNull(field) ? object.path(field).asString("") : null;
    }

    private static DeleteOptions validate(
            List<String> dryRun,
            @Nullable Long grace,
            @Nullable String policy,
            @Nullable Boolean orphan,
            @Nullable String uid,
            @Nullable String resourceVersion,
            boolean ignoreReadError) {
        FieldErrors errors = new FieldErrors();
        DeleteRequest.validatePropagation(policy, orphan != null, errors);
        boolean hasOtherOptions = !dryRun.isEmpty() || grace != null || policy != null || orphan != null;
        if (ignoreReadError && (hasOtherOptions || uid != null || resourceVersion != null)) {
            errors.invalid(FieldPath.of(IGNORE_READ_ERROR_FIELD), true, "cannot be set together with other options");
        }
        OptionsValidation.checkDryRun(dryRun, errors);
        OptionsValidation.throwIfInvalid(KIND, errors);
        return new DeleteOptions(!dryRun.isEmpty(), grace, policy, orphan, uid, resourceVersion, ignoreReadError);
    }

    /** Returns the options for a deletecollection, which requires all objects to be readable. */
    public DeleteOptions validateForCollection() {
        FieldErrors errors = new FieldErrors();
        if (ignoreReadError) {
            errors.invalid(
                    FieldPath.of(IGNORE_READ_ERROR_FIELD),
                    true,
                    "is not allowed with DELETECOLLECTION, try again after removing the option");
        }
        OptionsValidation.throwIfInvalid(KIND, errors);
        return this;
    }

    /** Returns the options as a JSON object. */
    public ObjectNode toJson() {
        ObjectNode json = Json.object();
        if (gracePeriodSeconds != null) {
            json.put("gracePeriodSeconds", gracePeriodSeconds);
        }
        if (uid != null || resourceVersion != null) {
            ObjectNode preconditions = json.putObject("preconditions");
            if (uid != null) {
                preconditions.put("uid", uid);
            }
            if (resourceVersion != null) {
                preconditions.put("resourceVersion", resourceVersion);
            }
        }
        if (orphanDependents != null) {
            json.put("orphanDependents", orphanDependents);
        }
        if (propagationPolicy != null) {
            json.put("propagationPolicy", propagationPolicy);
        }
        if (dryRun) {
            json.putArray("dryRun").add("All");
        }
        return json;
    }
}
