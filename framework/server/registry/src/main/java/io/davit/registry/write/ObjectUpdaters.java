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

    private static final Pattern WHOLE_BODY =
            Pattern.compile("^\\S+ in version \"[^\"]*\" cannot be handled as a \\S+: ");

    private static final Pattern UNRECOGNIZED = Pattern.compile(
            "^the object provided is unrecognized \\(must be of type \\S+\\): (.*) \\(.*\\)$", Pattern.DOTALL);

    private ObjectUpdaters() {}

    /** Returns the update for a PUT. */
    public static ObjectUpdater replace(ResourceTarget target, Body body, WriteOptions options) {
        Decoded decoded = target.served().codec().decode(body);
        StrictDecoding.apply(target.served().definition().kind(), decoded, options);
        checkName(target, decoded.object());
        return present -> Decoded.clean(decoded.object().deepCopy());
    }

    /** Returns the update for a PATCH. Errors are detected on each attempt, but warnings are sent only once. */
    public static ObjectUpdater patch(ResourceTarget target, Patch patch, WriteOptions options) {
        return new ObjectUpdater() {
            private boolean reported;

            @Override
            public Decoded apply(ObjectNode present) {
                Decoded decoded = patched(target.served().codec(), patch, present, options, !reported);
                reported = true;
                checkName(target, decoded.object());
                return decoded;
            }
        };
    }

    /**
     * Applies a patch to an object.
     *
     * @param report whether to report strict decoding errors according to {@code fieldValidation}
     */
    public static Decoded patched(
            TreeCodec kind, Patch patch, ObjectNode present, WriteOptions options, boolean report) {
        ObjectNode before = present.deepCopy();
        ObjectNode patched = patch.applyTo(present);
        Supplier<String> shown = () -> patch.shown(kind.written(before));
        Decoded decoded = decode(kind, patch, patched, shown);
        if (report) {
            report(patched, patch, decoded, shown, options);
        }
        return decoded;
    }

    /** Decodes the patched object. If it is invalid, the error blames the patch instead of the request body. */
    private static Decoded decode(TreeCodec kind, Patch patch, ObjectNode patched, Supplier<String> shown) {
        if (isUnknown(kind, patch, patched)) {
            List<String> unknown = patched.propertyNames().stream()
                    .filter(name -> !name.equals("apiVersion") && !name.equals("kind"))
                    .sorted()
                    .map(name -> "unknown field " + Json.quote(name))
                    .toList();
            return Decoded.of(Json.object(), unknown);
        }
        String problem = patch.problem(patched, kind);
        if (!problem.isEmpty()) {
            throw invalidPatch(shown.get(), problem);
        }
        try {
            return kind.decode(patched);
        } catch (ApiException e) {
            throw e.reason() == Reason.BAD_REQUEST
                    ? invalidPatch(
                            shown.get(), bare(inOrder(kind, patch, shown, e).message()))
                    : e;
        }
    }

    /** Without an apiVersion, upstream treats all fields as unknown. */
    private static boolean isUnknown(TreeCodec kind, Patch patch, ObjectNode patched) {
        JsonNode version = patched.path("apiVersion");
        boolean none = version.isMissingNode()
                || version.isNull()
                || (version.isString() && version.asString().isEmpty());
        return none && kind.knowsNothingWithoutVersion() && !(patch instanceof Patch.Strategic);
    }

    /** Reports the first error in API field order, which differs from the order in memory. */
    private static ApiException inOrder(TreeCodec kind, Patch patch, Supplier<String> shown, ApiException found) {
        if (patch instanceof Patch.Strategic) {
            return found;
        }
        try {
            kind.decode(Json.parseObject(shown.get().getBytes(StandardCharsets.UTF_8)));
            return found;
        } catch (ApiException e) {
            return e;
        }
    }

    /** Strips the prefix that refers to the whole request body. */
    private static String bare(String refusal) {
        Matcher unrecognized = UNRECOGNIZED.matcher(refusal);
        return unrecognized.matches()
                ? unrecognized.group(1)
                : WHOLE_BODY.matcher(refusal).replaceFirst("");
    }

    private static void report(
            ObjectNode patched, Patch patch, Decoded decoded, Supplier<String> shown, WriteOptions options) {
        List<String> problems = Stream.concat(
                        patch.problems().stream(), decoded.warnings().stream().sorted())
                .toList();
        switch (options.fieldValidation()) {
            case IGNORE -> {}
            case WARN -> problems.forEach(options.warn());
            case STRICT -> {
                if (!problems.isEmpty()) {
                    throw invalidPatch(
                            shown.get(), Decoded.of(patched, problems).strictError());
                }
            }
        }
    }

    private static ApiException invalidPatch(String shown, String why) {
        FieldErrors errors = new FieldErrors();
        errors.invalid(FieldPath.of("patch"), shown, why);
        return ApiException.invalid("", "", "", errors.causes());
    }

    /** Checks that the object's name matches the request path. */
    public static void checkName(ResourceTarget target, ObjectNode object) {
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
