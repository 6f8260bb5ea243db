package io.davit.kinds;

import io.davit.model.error.FieldErrors;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The kind-specific create and update logic, like kube-apiserver's {@code RESTCreateStrategy} and {@code
 * RESTUpdateStrategy}. The generic store passes a decoded, normalized object in its storage version; methods modify it
 * in place or collect its errors.
 *
 * <p>The generic store handles the UID, timestamps, {@code generateName}, {@code resourceVersion} checks, finalizers,
 * and metadata validation with {@link #checkName}.
 *
 * <p>Order on create: {@link #setDefaults}, mutating admission, {@link #setDefaults}, {@link #prepareForCreate}, {@link
 * #validate}, {@link #addWarnings}. On update: {@link #setDefaults}, mutating admission, {@link #setDefaults}, {@link
 * #prepareForUpdate}, {@link #validateUpdate}, {@link #addWarnings}.
 *
 * <p>For less common behavior, a strategy can also implement {@link DeletionRules}, {@link PreCreateWarningStrategy}, {@link
 * DecodingValidator}, {@link HiddenFieldsStrategy} or {@link FirstUpdateStrategy}.
 */
public interface Strategy {

    /**
     * Validates {@code metadata.name}, or {@code metadata.generateName} if {@code prefix} is true. Returns Kubernetes'
     * error messages; empty if the name is valid.
     */
    List<String> checkName(String name, boolean prefix);

    /** Sets the documented default values. Must be idempotent. */
    default void setDefaults(ObjectNode object) {}

    /**
     * Drops the fields that clients may not set, such as the status and disabled fields, and sets the initial
     * generation if the kind has one.
     */
    default void prepareForCreate(ObjectNode object) {}

    /**
     * Restores the fields that this endpoint may not change, such as the status on the main resource, and increments
     * the generation if needed.
     */
    default void prepareForUpdate(ObjectNode object, ObjectNode old) {}

    default void validate(ObjectNode object, FieldErrors errors) {}

    /** Validates an update, including the checks of {@link #validate} that apply to it. */
    default void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
    }

    /** Adds {@code Warning} headers. {@code old} is null on create. */
    default void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warningHandler) {}

    /**
     * Returns the strategy for a subresource such as {@code status}, {@code ephemeralcontainers} or {@code resize}, or
     * null if there is none.
     */
    default @Nullable Strategy subresource(String name) {
        return null;
    }
}
