package io.davit.registry.admission;

/**
 * An admission plugin. It rejects a request by throwing an {@link io.davit.model.error.ApiException}. A plugin that
 * both mutates and validates repeats a check only where upstream does.
 */
public interface AdmissionPlugin {

    /** Upstream's name, such as {@code NamespaceLifecycle}. */
    String name();

    /** Returns whether the plugin is enabled by default. */
    default boolean isOnByDefault() {
        return true;
    }

    /** Returns whether an administrator may enable and disable the plugin. */
    default boolean isOptional() {
        return true;
    }

    /** Mutates or rejects the object. Called before validation. */
    default void admit(Attributes attributes) {}

    /** Rejects the final object if necessary. Called after validation. */
    default void validate(Attributes attributes) {}
}
