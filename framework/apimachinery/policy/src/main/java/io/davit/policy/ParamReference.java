package io.davit.policy;

import io.davit.model.selector.LabelSelector;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The {@code paramRef} of a binding.
 *
 * @param name the name of the parameter object; empty if there is a selector
 * @param namespace the namespace of the parameter objects; empty for the request's namespace
 * @param selector the label selector; null if there is a name
 * @param denyIfNotFound whether the request is denied if no parameter object is found
 */
public record ParamReference(
        String name, String namespace, @Nullable LabelSelector selector, boolean denyIfNotFound) {

    static ParamReference of(JsonNode reference) {
        JsonNode selector = reference.get("selector");
        return new ParamReference(
                reference.path("name").asString(""),
                reference.path("namespace").asString(""),
                selector == null ? null : LabelSelector.of(selector),
                reference.path("parameterNotFoundAction").asString("").equals("Deny"));
    }

    /**
     * Returns the namespace of the parameters, or an empty string for a cluster-scoped kind.
     *
     * @param namespaced whether their kind is namespaced
     * @param requestNamespace the namespace of the request
     */
    public String resolveNamespace(boolean namespaced, String requestNamespace) throws MisconfiguredPolicyException {
        if (!namespaced && !namespace.isEmpty()) {
            throw new MisconfiguredPolicyException(
                    "paramRef.namespace must not be provided for a cluster-scoped `paramKind`");
        }
        String location = namespace.isEmpty() ? requestNamespace : namespace;
        if (namespaced && location.isEmpty()) {
            throw new MisconfiguredPolicyException(
                    "cannot use namespaced paramRef in policy binding that matches cluster-scoped resources");
        }
        return namespaced ? location : "";
    }

    /** Applies the {@code parameterNotFoundAction} to the objects found. */
    public <T> List<T> applyNotFoundAction(List<T> found) throws MisconfiguredPolicyException {
        if (found.isEmpty() && denyIfNotFound) {
            throw new MisconfiguredPolicyException(
                    "no params found for policy binding with `Deny` parameterNotFoundAction");
        }
        return found;
    }
}
