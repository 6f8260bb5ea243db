package io.davit.cel;

import org.jspecify.annotations.Nullable;

/**
 * Backs the {@code authorizer} variable by checking whether a user may perform an action. Called during evaluation.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-authorizer-library">Kubernetes
 *     authorizer library</a>
 */
public interface Authorizer {

    /** The attributes of an authorization check. */
    sealed interface Attributes {}

    /** A non-resource path. */
    record Path(String path, String verb) implements Attributes {}

    /** A resource. Unspecified attributes are empty. */
    record Resource(
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String fieldSelector,
            String labelSelector,
            String verb)
            implements Attributes {

        Resource withSubresource(String value) {
            return new Resource(group, resource, value, namespace, name, fieldSelector, labelSelector, verb);
        }

        Resource withNamespace(String value) {
            return new Resource(group, resource, subresource, value, name, fieldSelector, labelSelector, verb);
        }

        Resource withName(String value) {
            return new Resource(group, resource, subresource, namespace, value, fieldSelector, labelSelector, verb);
        }

        Resource withFieldSelector(String value) {
            return new Resource(group, resource, subresource, namespace, name, value, labelSelector, verb);
        }

        Resource withLabelSelector(String value) {
            return new Resource(group, resource, subresource, namespace, name, fieldSelector, value, verb);
        }

        Resource withVerb(String value) {
            return new Resource(group, resource, subresource, namespace, name, fieldSelector, labelSelector, value);
        }
    }

    /**
     * An authorization decision.
     *
     * @param error the error that made the decision uncertain, or null
     */
    record Decision(
            boolean allowed, String reason, @Nullable String error) {}

    Decision authorize(Attributes attributes);

    /** Returns an authorizer for a service account instead of the user. */
    Authorizer forServiceAccount(String namespace, String name);
}
