package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls an informer's callbacks so that their failure for one object affects no other object, and no other callback. */
public final class IsolatedCallbacks {

    private static final Logger LOG = LoggerFactory.getLogger(IsolatedCallbacks.class);

    private IsolatedCallbacks() {}

    /** Returns the keys that the function computes for an object; empty if it throws. */
    public static <T extends HasMetadata, K> Collection<K> computeKeys(
            Function<? super T, ? extends Collection<K>> function, T object) {
        try {
            return function.apply(object);
        } catch (RuntimeException e) {
            LOG.error("Failed to compute the keys of {}", describe(object), e);
            return List.of();
        }
    }

    static <T extends HasMetadata> void notifyListeners(
            List<Consumer<ObjectChange<T>>> listeners, ObjectChange<T> change) {
        for (Consumer<ObjectChange<T>> listener : listeners) {
            try {
                listener.accept(change);
            } catch (RuntimeException e) {
                LOG.error("Failed to handle a change to {}", describe(change.object()), e);
            }
        }
    }

    private static String describe(HasMetadata object) {
        return object.getKind() + " " + Key.of(object);
    }
}
