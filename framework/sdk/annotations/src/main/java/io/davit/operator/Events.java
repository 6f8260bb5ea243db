package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Records Kubernetes Events, like client-go's {@code EventRecorder}. Declare it as a parameter of an operator method,
 * or inject it into any bean.
 *
 * <p>Recording never blocks or fails. A repeated Event increments its count, Events are rate-limited per object, and
 * only the leader sends them. Credentials in URLs are redacted.
 */
@FunctionalInterface
public interface Events {

    /** The type of an Event. */
    enum Type {
        NORMAL,
        WARNING
    }

    /**
     * Records an Event.
     *
     * @param object an object as it was read from the API server
     * @param reason a single CamelCase word
     */
    void record(HasMetadata object, Type type, String reason, String message);

    default void normal(HasMetadata object, String reason, String message) {
        record(object, Type.NORMAL, reason, message);
    }

    default void warning(HasMetadata object, String reason, String message) {
        record(object, Type.WARNING, reason, message);
    }

    /**
     * Returns a recorder with another reporting component. The default is the operator's name for a method parameter,
     * and {@code spring.application.name} for the bean.
     */
    default Events from(String component) {
        return this;
    }

    /** Returns a recorder whose Events share one rate limit with all others of this key, instead of one per object. */
    default Events rateLimitedBy(String key) {
        return this;
    }
}
