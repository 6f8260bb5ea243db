package io.davit.operator.client;

import io.davit.operator.runtime.api.ObservedMeta;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The status fields that Davit adds to a custom resource whose status class does not declare them. */
public record StandardStatus(
        List<Condition> conditions, @Nullable Long observedGeneration) {

    /** Returns the fields of a resource that was passed to an operator method or read with a {@link ClusterClient}. */
    public static StandardStatus of(HasMetadata resource) {
        return resource.getMetadata() instanceof ObservedMeta observed
                ? new StandardStatus(
                        List.copyOf(observed.conditions()),
                        Optional.ofNullable(observed.observedGeneration())
                                .filter(generation -> generation >= 0)
                                .orElse(null))
                : new StandardStatus(List.of(), null);
    }
}
