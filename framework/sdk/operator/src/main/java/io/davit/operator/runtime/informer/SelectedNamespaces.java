package io.davit.operator.runtime.informer;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Kind;
import io.fabric8.kubernetes.api.model.Namespace;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The namespaces that match {@code davit.operator.namespace-selector}.
 *
 * <p>They limit what is reconciled, not what is watched. The objects of a namespace that stops matching therefore stay
 * in the caches, and no controller mistakes them for deleted ones. While the watch of the namespaces is interrupted,
 * their last known labels count.
 */
public final class SelectedNamespaces {

    private static final Logger LOG = LoggerFactory.getLogger(SelectedNamespaces.class);

    private final InformerFactory informers;
    private final @Nullable InformerCache<Namespace> matching;

    /** @param selector a label selector, or empty for all namespaces, which needs no watch */
    public SelectedNamespaces(InformerFactory informers, String selector) {
        this.informers = informers.newView();
        this.matching = selector.isEmpty()
                ? null
                : this.informers.cacheFor(new WatchScope<>(Kind.of(Namespace.class), selector, "", Set.of(), ""));
    }

    /** Blocks until the namespaces are known. */
    public void start(Duration timeout) {
        if (matching != null) {
            matching.keepDecoded();
            informers.start(List.of(matching), timeout);
            LOG.info("Serving the {} {}", matching.size(), matching.scope());
            onChange(name -> LOG.info("Namespace {} is {} served", name, contains(name) ? "now" : "no longer"));
        }
    }

    /** Returns whether objects in this namespace are reconciled. Cluster-scoped objects always are. */
    public boolean contains(@Nullable String namespace) {
        return matching == null
                || namespace == null
                || namespace.isEmpty()
                || matching.get(new Key(null, namespace)).isPresent();
    }

    /** Registers a listener for the name of each namespace that starts or stops matching. */
    public void onChange(Consumer<String> listener) {
        if (matching != null) {
            matching.onChange(change -> {
                if (change.before() == null || change.after() == null) {
                    listener.accept(change.object().getMetadata().getName());
                }
            });
        }
    }

    public boolean isHealthy() {
        return matching == null || matching.isHealthy();
    }
}
