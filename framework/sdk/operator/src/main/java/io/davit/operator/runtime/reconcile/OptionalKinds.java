package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which of the kinds that {@linkplain OperatorPlan#toleratesMissing may be missing} the cluster serves, and starts
 * their informers when they appear. It polls discovery, which unlike a watch on CRDs needs no permission, and only while
 * a kind is missing or its watch fails.
 */
final class OptionalKinds implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OptionalKinds.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

    private record Resource(String apiVersion, String plural) {

        static Resource of(Kind<?> kind) {
            return new Resource(kind.apiVersion(), kind.plural());
        }

        @Override
        public String toString() {
            return plural + " of " + apiVersion;
        }
    }

    private final String operator;
    private final ApiClient api;
    private final InformerFactory informers;
    private final Map<Resource, List<InformerCache<?>>> caches;
    private final Set<Resource> missingResources = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    OptionalKinds(OperatorPlan plan, ApiClient api, InformerFactory informers, Stream<InformerCache<?>> watches) {
        this.operator = plan.name();
        this.api = api;
        this.informers = informers;
        Set<Resource> optional = Stream.concat(
                        plan.steps().stream().flatMap(step -> step.kinds().stream()), plan.retired().stream())
                .filter(plan::toleratesMissing)
                .map(type -> Resource.of(Kind.of(type)))
                .collect(Collectors.toSet());
        this.caches = watches.filter(
                        cache -> optional.contains(Resource.of(cache.scope().kind())))
                .collect(
                        Collectors.groupingBy(cache -> Resource.of(cache.scope().kind())));
    }

    /** Finds the missing kinds, before the informers start. */
    void discover() {
        Map<String, Set<String>> served = new HashMap<>();
        caches.keySet().stream()
                .filter(it -> !served.computeIfAbsent(it.apiVersion(), this::servedResources)
                        .contains(it.plural()))
                .forEach(this::markMissing);
    }

    boolean isMissing(Kind<?> kind) {
        return missingResources.contains(Resource.of(kind));
    }

    boolean isMissing(HasMetadata object) {
        return isMissing(Kind.of(object));
    }

    /** @param onChange receives a description when a kind appears or disappears */
    void start(Consumer<String> onChange) {
        if (!caches.isEmpty()) {
            Thread.ofVirtual().name("optional kinds of " + operator).start(() -> {
                try {
                    while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                        caches.forEach((resource, watches) -> refreshAvailability(resource, watches, onChange));
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    private void refreshAvailability(Resource resource, List<InformerCache<?>> watches, Consumer<String> onChange) {
        boolean wasMissing = missingResources.contains(resource);
        if (!wasMissing && watches.stream().allMatch(InformerCache::isHealthy)) {
            return;
        }
        try {
            boolean served = servedResources(resource.apiVersion()).contains(resource.plural());
            if (served && wasMissing && closed.getCount() > 0) {
                informers.start(watches, SYNC_TIMEOUT);
                if (watches.stream().allMatch(InformerCache::isHealthy)) {
                    missingResources.remove(resource);
                    LOG.info("{} is watching {}", operator, resource);
                    onChange.accept("the cluster now serves " + resource);
                }
            } else if (!served && !wasMissing) {
                markMissing(resource);
                onChange.accept("the cluster no longer serves " + resource);
            }
        } catch (RuntimeException e) {
            LOG.debug("{} could not check for {}: {}", operator, resource, e.getMessage());
        }
    }

    private void markMissing(Resource resource) {
        missingResources.add(resource);
        LOG.info("{} continues without {}, which the cluster does not serve", operator, resource);
    }

    private Set<String> servedResources(String apiVersion) {
        try {
            return api.read("/apis/" + apiVersion, "application/json", APIResourceList.class).getResources().stream()
                    .map(resource -> resource.getName())
                    .collect(Collectors.toSet());
        } catch (KubernetesClientException e) {
            if (e.getCode() == 404) {
                return Set.of();
            }
            throw e;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
