package io.davit.operator.plan;

import io.davit.operator.Webhook;
import java.util.List;

/**
 * What a class with {@link Webhook} says, read once at start, and at build time by the generator.
 *
 * @param steps its {@link Role#DEFAULTS} and {@link Role#CHECK} methods; each is for the kind of its first parameter
 */
public record WebhookPlan(Class<?> type, Webhook settings, List<Step> steps) {

    /**
     * Reads the class.
     *
     * @throws OperatorMistakes with all mistakes at once
     */
    public static WebhookPlan of(Class<?> type) {
        return new WebhookReader(type).read();
    }
}
