package io.davit.operator.runtime.apply;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.informer.InformerCache;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An object that a method has returned for a resource.
 *
 * @param previousResult the live objects that the method received, or null if it does not take them
 * @param methodName the method's name for messages
 */
public record DesiredObject<T extends HasMetadata>(
        T object,
        Key key,
        HasMetadata resource,
        ComponentSettings settings,
        @Nullable List<? extends HasMetadata> previousResult,
        String methodName,
        InformerCache<T> cache) {

    /** Returns whether the method returned a live object that it had received, which means "leave it as it is". */
    @SuppressWarnings("ReferenceEquality")
    public boolean isPreviousResult() {
        return previousResult != null && previousResult.stream().anyMatch(each -> each == object);
    }
}
