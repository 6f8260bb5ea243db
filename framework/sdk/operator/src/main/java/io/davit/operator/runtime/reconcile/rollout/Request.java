package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.reconcile.step.Annotations;
import io.davit.operator.runtime.reconcile.step.Commands;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Locale;

/** What an administrator asks of a rollout for one resource, in the annotation {@code davit.io/rollout}. */
enum Request {
    NONE,
    /** The resource takes its turn at once. The operator then removes the annotation. */
    NOW,
    /** The rollout does not wait for the resource. If its update has begun, the operator removes the annotation. */
    SKIP;

    static final String ANNOTATION = "davit.io/rollout";

    static Request of(HasMetadata resource) {
        return switch (Annotations.get(resource, ANNOTATION).orElse("").strip().toLowerCase(Locale.ROOT)) {
            case "now" -> NOW;
            case "skip" -> SKIP;
            default -> NONE;
        };
    }

    /** Returns the command that makes this request. */
    String command(String type, Key resource) {
        return Commands.annotate(type, resource) + " " + ANNOTATION + "=" + name().toLowerCase(Locale.ROOT);
    }
}
