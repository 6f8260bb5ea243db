package io.davit.operator.plan;

import io.davit.operator.Webhook;
import java.util.List;

/**
 * The model of a {@link Webhook} class, read once at startup, and at build time by the generator.
 *
 * @param steps its {@link Role#DEFAULTS} and {@link Role#CHECK} methods, each for the kind of its first parameter
 */
public record WebhookPlan(Class<?> type, Webhook settings, List<Step> steps) {

    /**
     * Reads and validates the class.
     *
     * @throws InvalidOperatorException listing all errors
     */
    public static WebhookPlan of(Class<?> type) {
        return new WebhookReader(type).read();
    }
}
