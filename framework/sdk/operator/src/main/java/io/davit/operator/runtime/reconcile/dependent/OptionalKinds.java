package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.InformerFactory;
import io.davit.operator.runtime.reconcile.component.Component;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which of the kinds that {@linkplain OperatorPlan#toleratesMissingKind may be missing} the cluster serves, and starts
 * their informers when they appear. It polls discovery, which unlike a watch on CRDs needs no permission, and only while
 * a kind is missing or its watch fails.
 */
public final class OptionalKinds implements Component {

    private static final Logger LOG = LoggerFactory.getLogger(OptionalKinds.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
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

    private final String operatorName;
    private final ApiClient api;
    private final InformerFactory informerFactory;
    private final Map<Resource, List<InformerCache<?>>> cachesByResource;
    private final Set<Resource> missingResources = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> closeSignal = new CompletableFuture<>();

    public OptionalKinds(
            OperatorPlan plan,
            Location location,
            ApiClient api,
            InformerFactory informerFactory,
            Stream<InformerCache<?>> informerCaches) {
        this.operatorName = plan.name();
        this.api = api;
        this.informerFactory = informerFactory;
        Set<Resource> optional = Stream.concat(
                        plan.steps().stream().flatMap(step -> step.kinds().stream()),
                        Stream.concat(plan.retired().stream(), plan.retiredInTargets().stream()))
                .filter(
                        location instanceof Location.InTarget
                                ? OperatorPlan::mayBeDefinedByCrd
                                : plan::toleratesMissingKind)
                .map(type -> Resource.of(Kind.of(type)))
                .collect(Collectors.toSet());
        this.cachesByResource = informerCaches
                .filter(cache -> optional.contains(Resource.of(cache.scope().kind())))
                .collect(
                        Collectors.groupingBy(cache -> Resource.of(cache.scope().kind())));
    }

    /** Finds the missing kinds, before the informers start. */
    public void discoverMissing() {
        Map<String, Set<String>> served = new HashMap<>();
        cachesByResource.keySet().stream()
                .filter(it -> !served.computeIfAbsent(it.apiVersion(), this::fetchServedPlurals)
                        .contains(it.plural()))
                .forEach(this::markMissing);
    }

    public boolean isMissing(Kind<?> kind) {
        return !missingResources.isEmpty() && missingResources.contains(Resource.of(kind));
    }

    public boolean isMissing(HasMetadata object) {
        return isMissing(Kind.of(object));
    }

    /** @param onChange receives a description when a kind appears or disappears */
    public void startPolling(Consumer<String> onChange) {
        if (!cachesByResource.isEmpty()) {
            api.platform().start("optional kinds of " + operatorName, () -> {
                try {
                    while (!api.platform().await(closeSignal, POLL_INTERVAL)) {
                        cachesByResource.forEach(
                                (resource, informerCaches) -> refreshAvailability(resource, informerCaches, onChange));
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    private void refreshAvailability(
            Resource resource, List<InformerCache<?>> informerCaches, Consumer<String> onChange) {
        boolean wasMissing = missingResources.contains(resource);
        if (!wasMissing && informerCaches.stream().allMatch(InformerCache::isHealthy)) {
            return;
        }
        try {
            boolean served = fetchServedPlurals(resource.apiVersion()).contains(resource.plural());
            if (served && wasMissing && !closeSignal.isDone()) {
                informerFactory.start(informerCaches, SYNC_TIMEOUT);
                if (informerCaches.stream().allMatch(InformerCache::isHealthy)) {
                    missingResources.remove(resource);
                    LOG.info("{} is watching {}", operatorName, resource);
                    onChange.accept("the cluster now serves " + resource);
                }
            } else if (!served && !wasMissing) {
                markMissing(resource);
                onChange.accept("the cluster no longer serves " + resource);
            }
        } catch (RuntimeException e) {
            LOG.debug("{} could not check for {}: {}", operatorName, resource, e.getMessage());
        }
    }

    private void markMissing(Resource resource) {
        missingResources.add(resource);
        LOG.info("{} continues without {}, which the cluster does not serve", operatorName, resource);
    }

    private Set<String> fetchServedPlurals(String apiVersion) {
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
        closeSignal.complete(null);
    }
}
