package io.davit.registry.extension;

import io.davit.registry.admission.Operation;

/**
 * An application's own step of admission: it may change what is written, or refuse it.
 *
 * <pre>{@code
 * final class TeamLabel implements AdmissionStep {
 *
 *     @Override
 *     public void validate(AdmissionRequest request) {
 *         if (request.isAbout("apps", "deployments")
 *                 && !Meta.of(request.object()).labels().containsKey("team")) {
 *             throw request.refusal("it needs the label team, which says whom to call at night");
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>Steps are called by many threads at once, and more than once for a request when another writer was faster. What the server writes by
 * itself is not shown to them.
 */
public interface AdmissionStep {

    /** Its name in metrics. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Whether it comes before the built-in steps, rather than after them and after webhooks. */
    default boolean isFirst() {
        return false;
    }

    /**
     * Whether the step is asked about a request. By default it is asked when objects are created and changed, but not when they are
     * deleted, and not about subresources such as {@code status} and {@code scale}.
     */
    default boolean concerns(AdmissionRequest request) {
        return request.subresource().isEmpty()
                && (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE);
    }

    /** May change the object in place, or throw a {@linkplain AdmissionRequest#refusal refusal}. It is validated afterwards. */
    default void mutate(AdmissionRequest request) {}

    /** May throw a {@linkplain AdmissionRequest#refusal refusal} of the object that is going to be stored. Changes are lost. */
    default void validate(AdmissionRequest request) {}
}
