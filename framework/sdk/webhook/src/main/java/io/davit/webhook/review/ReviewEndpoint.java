package io.davit.webhook.review;

import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhook;
import java.util.List;

/**
 * A bean that reads AdmissionReviews itself, for webhooks whose kinds are known only at run time. It gets certificates, registration, deadlines and metrics
 * as {@code @Check} methods do.
 */
public interface ReviewEndpoint {

    /** Its name in paths and metrics. It is served also without entries, so that replicas of two releases answer for each other. */
    String name();

    /** Whether its answers may change objects. */
    boolean mutates();

    /** Its entries in the configuration, each with a name, rules, a {@code matchPolicy}, a {@code failurePolicy} and any {@code matchConditions}. */
    List<ValidatingWebhook> entries();

    /** @throws BadReview when the body is no review */
    AdmissionReviews.Answer answer(byte[] review);
}
