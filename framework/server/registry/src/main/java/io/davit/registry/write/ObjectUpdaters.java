package io.davit.registry.write;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.error.Reason;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Body;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.TreeCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates the updates for PUT and PATCH requests. */
public final class ObjectUpdaters {

    private static final Pattern BODY_ERROR_PREFIX_PATTERN =
            Pattern.compile("^\\S+ in version \"[^\"]*\" cannot be handled as a \\S+: ");

    private static final Pattern UNRECOGNIZED_OBJECT_PATTERN = Pattern.compile(
            "^the object provided is unrecognized \\(must be of type \\S+\\): (.*) \\(.*\\)$", Pattern.DOTALL);

    private ObjectUpdaters() {}

    /** Returns the update for a PUT. */
    public static ObjectUpdater replace(ResourceTarget target, Body body, WriteOptions options) {
        Decoded decoded = target.servedVersion().codec().decode(body);
        StrictDecoding.reportErrors(target.servedVersion().definition().kind(), decoded, options);
        requireNameMatchesUrl(target, decoded.object());
        return existing -> Decoded.withoutErrors(decoded.object().deepCopy());
    }

    /** Returns the update for a PATCH. Errors are detected on each attempt, but warnings are sent only once. */
    public static ObjectUpdater patch(ResourceTarget target, Patch patch, WriteOptions options) {
        return new ObjectUpdater() {
            private boolean strictErrorsReported;

            @Override
            public Decoded apply(ObjectNode existing) {
                Decoded decoded =
                        applyPatch(target.servedVersion().codec(), patch, existing, options, !strictErrorsReported);
                strictErrorsReported = true;
                requireNameMatchesUrl(target, decoded.object());
                return decoded;
            }
        };
    }

    /**
     * Applies a patch to an object.
     *
     * @param report whether to report strict decoding errors according to {@code fieldValidation}
     */
    public static Decoded applyPatch(
            TreeCodec codec, Patch patch, ObjectNode existing, WriteOptions options, boolean report) {
        ObjectNode before = existing.deepCopy();
        ObjectNode patched = patch.applyTo(existing);
        Supplier<String> errorValue = () -> patch.valueForErrorMessage(codec.inApiFieldOrder(before));
        Decoded decoded = decode(codec, patch, patched, errorValue);
        if (report) {
            reportStrictErrors(patched, patch, decoded, errorValue, options);
        }
        return decoded;
    }

    /** Decodes the patched object. If it is invalid, the error blames the patch instead of the request body. */
    private static Decoded decode(TreeCodec codec, Patch patch, ObjectNode patched, Supplier<String> errorValue) {
        if (lacksRequiredApiVersion(codec, patch, patched)) {
            List<String> unknown = patched.propertyNames().stream()
                    .filter(name -> !name.equals("apiVersion") && !name.equals("kind"))
                    .sorted()
                    .map(name -> "unknown field " + Json.quote(name))
                    .toList();
            return Decoded.of(Json.object(), unknown);
        }
        String problem = patch.describeInvalidResult(patched, codec);
        if (!problem.isEmpty()) {
            throw invalidPatch(errorValue.get(), problem);
        }
        try {
            return codec.decode(patched);
        } catch (ApiException e) {
            throw e.reason() == Reason.BAD_REQUEST
                    ? invalidPatch(
                            errorValue.get(),
                            stripBodyErrorPrefix(firstErrorInFieldOrder(codec, patch, errorValue, e)
                                    .message()))
                    : e;
        }
    }

    /** Without an apiVersion, upstream treats all fields as unknown. */
    private static boolean lacksRequiredApiVersion(TreeCodec codec, Patch patch, ObjectNode patched) {
        JsonNode version = patched.path("apiVersion");
        boolean none = version.isMissingNode()
                || version.isNull()
                || (version.isString() && version.asString().isEmpty());
        return none && codec.requiresApiVersion() && !(patch instanceof Patch.Strategic);
    }

    /** Reports the first error in API field order, which differs from the order in memory. */
    private static ApiException firstErrorInFieldOrder(
            TreeCodec codec, Patch patch, Supplier<String> errorValue, ApiException exception) {
        if (patch instanceof Patch.Strategic) {
            return exception;
        }
        try {
            codec.decode(Json.parseObject(errorValue.get().getBytes(StandardCharsets.UTF_8)));
            return exception;
        } catch (ApiException e) {
            return e;
        }
    }

    /** Strips the prefix that refers to the whole request body. */
    private static String stripBodyErrorPrefix(String message) {
        Matcher unrecognized = UNRECOGNIZED_OBJECT_PATTERN.matcher(message);
        return unrecognized.matches()
                ? unrecognized.group(1)
                : BODY_ERROR_PREFIX_PATTERN.matcher(message).replaceFirst("");
    }

    private static void reportStrictErrors(
            ObjectNode patched, Patch patch, Decoded decoded, Supplier<String> errorValue, WriteOptions options) {
        List<String> problems = Stream.concat(
                        patch.strictErrors().stream(),
                        decoded.warnings().stream().sorted())
                .toList();
        switch (options.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> problems.forEach(options.warn());
            case STRICT -> {
                if (!problems.isEmpty()) {
                    throw invalidPatch(
                            errorValue.get(), Decoded.of(patched, problems).strictError());
                }
            }
        }
    }

    private static ApiException invalidPatch(String errorValue, String reason) {
        FieldErrors errors = new FieldErrors();
        errors.invalid(FieldPath.of("patch"), errorValue, reason);
        return ApiException.invalid("", "", "", errors.causes());
    }

    /** Checks that the object's name matches the request path. */
    public static void requireNameMatchesUrl(ResourceTarget target, ObjectNode object) {
        String name = Meta.of(object).name();
        if (name.isEmpty()) {
            throw ApiException.badRequest("the name of the object (" + target.name()
                    + " based on URL) was undeterminable: name must be provided");
        }
        if (!name.equals(target.name())) {
            throw ApiException.badRequest(
                    "the name of the object (" + name + ") does not match the name on the URL (" + target.name() + ")");
        }
    }
}
