package io.davit.operator.runtime.api;

import io.davit.model.internal.BuiltInGroups;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;

/** Tells the kinds of Kubernetes itself from those of its extensions. */
public final class ApiGroups {

    private ApiGroups() {}

    /** Returns whether a class stands for a custom resource, whether or not it extends {@code CustomResource}. */
    public static boolean isCustom(Class<?> kind) {
        return !BuiltInGroups.contains(Objects.requireNonNullElse(HasMetadata.getGroup(kind), ""));
    }
}
