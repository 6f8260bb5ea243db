package io.davit.admission.resource;

/** Whether the API server calls the webhooks, without which no policy is enforced. */
public sealed interface WebhookState {

    /** The API server reaches the webhooks. */
    record Available() implements WebhookState {}

    /** The replica is starting, or a check has only just failed. */
    record Unknown() implements WebhookState {}

    /** The API server has not reached the webhooks for some time. */
    record Unavailable(String reason) implements WebhookState {}

    /** The service only scans. */
    record Disabled() implements WebhookState {}
}
