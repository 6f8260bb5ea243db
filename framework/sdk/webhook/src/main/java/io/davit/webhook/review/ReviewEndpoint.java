package io.davit.webhook.review;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import java.util.List;

/**
 * A bean that handles raw AdmissionReviews, for webhooks whose kinds are known only at run time. It gets the same
 * certificates, registration, deadlines and metrics as {@code @Check} methods.
 */
public interface ReviewEndpoint {

    /**
     * Returns the name used in paths and metrics. The path is served even without entries, so that replicas of two
     * releases can handle each other's requests.
     */
    String name();

    /** Returns whether this is a mutating webhook. */
    boolean mutates();

    /**
     * Returns its entries in the webhook configuration, each with a name, rules, a {@code matchPolicy}, a {@code
     * failurePolicy} and any {@code matchConditions}. {@code sideEffects} defaults to {@code None}. A {@code
     * namespaceSelector} further restricts the application's namespaces; rename the entry when it changes.
     */
    List<ValidatingWebhook> entries();

    /**
     * Registers a listener that an endpoint calls when its {@link #entries} have changed. Otherwise they are read at
     * the next periodic check.
     */
    default void onEntriesChanged(Runnable listener) {}

    /**
     * Returns whether the API server calls this mutating webhook again if a later one has changed the object. Its
     * mutations must be idempotent.
     */
    default boolean isReinvoked() {
        return false;
    }

    /**
     * @throws MalformedReviewException if the body is not a valid review
     */
    AdmissionReviews.Answer answer(byte[] review);
}
