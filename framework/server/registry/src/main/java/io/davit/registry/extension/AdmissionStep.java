package io.davit.registry.extension;

import io.davit.registry.admission.Operation;

/**
 * A custom admission plugin, which may mutate or reject writes.
 *
 * <pre>{@code
 * final class TeamLabel implements AdmissionStep {
 *
 *     @Override
 *     public void validate(AdmissionRequest request) {
 *         if (request.matchesResource("apps", "deployments")
 *                 && !Meta.of(request.object()).labels().containsKey("team")) {
 *             throw request.forbidden("the team label is required");
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>If a resource is served in several API versions, the step is called once for each, with the converted object. A rule
 * about the fields of one version therefore holds for all, and a mutation must be idempotent.
 *
 * <p>Steps must be thread-safe, and are called again if a write is retried after a conflict. They are not called for
 * the server's own writes.
 */
public interface AdmissionStep {

    /** Returns the step's name in metrics. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Returns whether the step runs before the built-in plugins, rather than after the plugins and webhooks. */
    default boolean isFirst() {
        return false;
    }

    /**
     * Returns whether the step handles a request. By default it handles creates and updates, but not deletes or
     * subresources such as {@code status} and {@code scale}.
     */
    default boolean handles(AdmissionRequest request) {
        return request.subresource().isEmpty()
                && (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE);
    }

    /**
     * Mutates the object in place, or {@linkplain AdmissionRequest#forbidden rejects} it. The object is validated
     * afterwards.
     */
    default void mutate(AdmissionRequest request) {}

    /**
     * Validates the final object, and may {@linkplain AdmissionRequest#forbidden reject} it. Changes to the object are
     * discarded.
     */
    default void validate(AdmissionRequest request) {}
}
