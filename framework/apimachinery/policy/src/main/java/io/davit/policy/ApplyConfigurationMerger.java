package io.davit.policy;

import io.davit.model.GroupVersionKind;
import io.davit.patch.typed.Type;
import io.davit.patch.typed.Typed;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges an apply configuration into an object as server-side apply does, but without field ownership.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/#patch-type-applyconfiguration">Apply
 *     configuration</a>
 */
public final class ApplyConfigurationMerger {

    private ApplyConfigurationMerger() {}

    /** Returns the merged object. The input object is not modified, but the configuration may be. */
    public static ObjectNode merge(Type type, GroupVersionKind kind, ObjectNode object, ObjectNode configuration)
            throws MutationException {
        String apiVersion = kind.apiVersion();
        configuration.set("apiVersion", object.get("apiVersion"));
        configuration.set("kind", object.get("kind"));
        Typed patch = new Typed(configuration, type, apiVersion);
        List<String> errors = patch.complaintsAlsoOfNulls();
        if (!errors.isEmpty()) {
            throw patchError("failed to convert patch object to typed object: " + formatErrors(errors));
        }
        List<String> atomics = patch.atomics();
        if (!atomics.isEmpty()) {
            throw patchError("invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
                    + String.join(", ", atomics));
        }
        return new Typed(object, type, apiVersion).merge(patch).object().deepCopy();
    }

    private static String formatErrors(List<String> errors) {
        return errors.size() == 1 ? errors.getFirst() : "errors:\n  " + String.join("\n  ", errors);
    }

    /** Creates the exception for a kind whose schema is unknown. */
    public static MutationException unknownTypeError(GroupVersionKind kind) {
        return patchError("failed to convert patch object to typed object: no corresponding type for " + kind.group()
                + "/" + kind.version() + ", Kind=" + kind.kind());
    }

    private static MutationException patchError(String reason) {
        return new MutationException("error applying patch: " + reason);
    }
}
