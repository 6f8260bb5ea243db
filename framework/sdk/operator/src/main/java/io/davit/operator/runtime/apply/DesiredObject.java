package io.davit.operator.runtime.apply;

import io.davit.operator.Desired;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An object that a method has returned for a resource.
 *
 * @param previousResult the live objects that the method received, or null if it does not take them
 * @param methodName the method's name for messages
 * @param inputs computes a digest of what the method's result may depend on
 */
public record DesiredObject<T extends HasMetadata>(
        T object,
        Key key,
        HasMetadata resource,
        ComponentSettings settings,
        @Nullable List<? extends HasMetadata> previousResult,
        String methodName,
        LongSupplier inputs,
        InformerCache<T> cache) {

    /** Returns whether the method returned a live object that it had received, which means "leave it as it is". */
    @SuppressWarnings("ReferenceEquality")
    public boolean isPreviousResult() {
        return previousResult != null && previousResult.stream().anyMatch(each -> each == object);
    }

    /** Returns another desired state for the same key, which is applied only to this version of the live object. */
    public DesiredObject<T> basedOn(@Nullable HasMetadata live, HasMetadata other) {
        return new DesiredObject<>(
                cache.type().cast(other),
                key,
                resource,
                settings,
                live == null ? List.of() : List.of(live),
                methodName,
                inputs,
                cache);
    }

    public DesiredObject<T> withRecreation(boolean recreate, Desired.Cascade cascade) {
        ComponentSettings other = settings.withRecreation(recreate, cascade);
        return new DesiredObject<>(object, key, resource, other, previousResult, methodName, inputs, cache);
    }
}
