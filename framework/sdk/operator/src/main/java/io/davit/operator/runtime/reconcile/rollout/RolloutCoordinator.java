package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.metrics.Gauges;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.reconcile.disruption.DisruptionSlots;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Tags;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the resources of this replica when it is their turn. While any of them takes part in a rollout, it lists the
 * metadata of all resources now and then, because the caches lack those of other shards. It is thread-safe.
 */
public final class RolloutCoordinator {

    private static final Logger LOG = LoggerFactory.getLogger(RolloutCoordinator.class);
    private static final int HALTED_INTERVAL_FACTOR = 6;
    private static final Duration INTERVAL_PER_RESOURCE = Duration.ofMillis(10);

    private record Queue(Consumer<Instant> schedulePoll, BiConsumer<Key, String> enqueue) {}

    /** @param local the participants that this replica reconciles */
    private record View(List<Participant> local, Set<Key> turns, Optional<Key> failure) {}

    private record Listing(List<PartialObjectMetadata> resources, List<Participant> participants) {}

    private final RolloutAnnotation annotation;
    private final Pacing pacing;
    private final DisruptionSlots slots;
    private final InformerCache<HasMetadata> resources;
    private final ApiClient api;
    private final SelectedNamespaces namespaces;
    private final InstantSource clock;
    private final Duration interval;
    private final Duration haltedInterval;

    /** When each waiting resource was first offered its turn. */
    private final Map<Key, Instant> offeredSince = new ConcurrentHashMap<>();

    private volatile @Nullable View view;
    private volatile @Nullable Queue queue;
    private volatile @Nullable Gauges meters;
    private @Nullable Instant nextPoll;

    public RolloutCoordinator(
            String operatorName,
            Pacing pacing,
            DisruptionSlots slots,
            InformerCache<HasMetadata> resources,
            ApiClient api,
            SelectedNamespaces namespaces,
            InstantSource clock) {
        this.annotation = new RolloutAnnotation(operatorName);
        this.pacing = pacing;
        this.slots = slots;
        this.resources = resources;
        this.api = api;
        this.namespaces = namespaces;
        this.clock = clock;
        this.interval = Duration.ofMillis(Math.clamp(pacing.minReadyTime().toMillis(), 200, 5000));
        this.haltedInterval = interval.multipliedBy(HALTED_INTERVAL_FACTOR);
    }

    /** @param schedulePoll replaces the time at which {@link #poll} is called */
    public void connect(Consumer<Instant> schedulePoll, BiConsumer<Key, String> enqueue) {
        queue = new Queue(schedulePoll, enqueue);
    }

    /** @param leading whether this replica reconciles, because what a former leader knows is out of date */
    public void registerMeters(Telemetry telemetry, BooleanSupplier leading) {
        Gauges gauges = new Gauges(telemetry);
        meters = gauges;
        Tags controller = Tags.of("controller", annotation.operatorName());
        Map<String, Set<Phase>> phasesByState = Map.of(
                "pending",
                Set.of(Phase.PENDING, Phase.STARTING),
                "updating",
                Set.of(Phase.UPDATING),
                "failed",
                Set.of(Phase.FAILED));
        phasesByState.forEach((state, phases) -> gauges.register(
                "davit.operator.rollout.resources",
                "The number of resources in a paced rollout, by state (pending, updating or failed)",
                controller.and("state", state),
                this,
                self -> leading.getAsBoolean() && self.view instanceof View latest
                        ? latest.local().stream()
                                .filter(each -> phases.contains(each.phase()))
                                .count()
                        : 0));
        gauges.register(
                "davit.operator.rollout.halted",
                "Whether a paced rollout has halted, because a resource is not ready after its update",
                controller,
                this,
                self -> leading.getAsBoolean() && self.failure().isPresent() ? 1 : 0);
    }

    public void close() {
        Optional.ofNullable(meters).ifPresent(Gauges::close);
    }

    boolean hasLooked() {
        return view != null;
    }

    Optional<Key> failure() {
        return Optional.ofNullable(view).flatMap(View::failure);
    }

    boolean isTurnOf(Key resource) {
        return view instanceof View latest && latest.turns().contains(resource);
    }

    /**
     * Returns whether a resource that has stored its claim may start. Of two replicas that claim the last slot, the
     * later one sees the other's claim, so the limit is never exceeded.
     */
    boolean confirm(Key resource) {
        Listing listing = list();
        RolloutOrder order = toOrder(
                listing.participants().stream().map(each -> each.key().equals(resource) ? each.asPending() : each));
        boolean confirmed = next(order, listing).contains(resource);
        if (!confirmed && view instanceof View latest) {
            view = new View(latest.local(), Set.of(), latest.failure());
        }
        return confirmed;
    }

    void onReconciled(Key resource, Phase before, Phase after) {
        boolean slotChanged = before != after && before.isUpdating();
        if (slotChanged) {
            offeredSince.remove(resource);
            schedule(clock.instant());
        } else if (before.isWaiting() || after.isWaiting() || after.hasSlot()) {
            schedule(clock.instant().plus(before != after || view == null ? interval : haltedInterval));
        }
    }

    /** Finds out whose turn it is, and enqueues the resources for which that has changed. */
    public void poll() {
        synchronized (this) {
            nextPoll = null;
        }
        try {
            Listing listing = list();
            View latest = update(listing);
            if (!latest.local().isEmpty()) {
                Duration delay = Collections.max(List.of(
                        latest.failure().isPresent() ? haltedInterval : interval,
                        INTERVAL_PER_RESOURCE.multipliedBy(listing.resources().size())));
                schedule(clock.instant().plus(delay));
            }
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "{} could not list its resources, so the rollout waits: {}",
                    annotation.operatorName(),
                    e.getMessage());
            schedule(clock.instant().plus(haltedInterval));
        }
    }

    private View update(Listing listing) {
        RolloutOrder order = toOrder(listing.participants().stream());
        List<Participant> local = listing.participants().stream()
                .filter(each -> resources.get(each.key()).isPresent())
                .toList();
        View latest = new View(
                local, Set.copyOf(next(order, listing)), local.isEmpty() ? Optional.empty() : order.findFailure());
        boolean haltChanged = view == null || !failure().equals(latest.failure());
        view = latest;
        trackOffers(listing, latest);
        Queue workQueue = Objects.requireNonNull(queue);
        for (Participant each : local) {
            if (latest.turns().contains(each.key())) {
                workQueue.enqueue().accept(each.key(), "it is its turn in the rollout");
            } else if (haltChanged && each.phase().isWaiting()) {
                workQueue.enqueue().accept(each.key(), "the state of the rollout changed");
            }
        }
        return latest;
    }

    private void trackOffers(Listing listing, View latest) {
        Set<Key> pending = listing.participants().stream()
                .filter(each -> each.phase().isWaiting())
                .map(Participant::key)
                .collect(Collectors.toSet());
        offeredSince
                .keySet()
                .removeIf(key -> !pending.contains(key) || !(latest.turns().contains(key) || hasMissedItsTurn(key)));
        latest.turns().forEach(key -> offeredSince.putIfAbsent(key, clock.instant()));
    }

    /** A resource that does not take its turn, as when it cannot be updated at all, goes to the end of the line. */
    private RolloutOrder toOrder(Stream<Participant> participants) {
        return new RolloutOrder(
                participants
                        .map(each -> each.phase() == Phase.PENDING && hasMissedItsTurn(each.key())
                                ? each.asLastInLine()
                                : each)
                        .toList(),
                pacing,
                clock.instant());
    }

    private boolean hasMissedItsTurn(Key resource) {
        return offeredSince.get(resource) instanceof Instant since
                && clock.instant().isAfter(since.plus(pacing.progressDeadline()));
    }

    private List<Key> next(RolloutOrder order, Listing listing) {
        return order.next(slots.countFree(order.slotHolders(), listing.resources(), order.now()));
    }

    private Listing list() {
        WatchScope<HasMetadata> scope = resources.scope();
        String query = "?labelSelector=" + URLEncoder.encode(scope.labelSelector(), StandardCharsets.UTF_8);
        List<String> paths = scope.namespaces().isEmpty() || !scope.kind().namespaced()
                ? List.of(scope.kind().path(null))
                : scope.namespaces().stream()
                        .filter(namespace -> !resources.isForbidden(namespace))
                        .map(scope.kind()::path)
                        .toList();
        List<PartialObjectMetadata> all = paths.stream()
                .flatMap(path -> api
                        .list(path + query, PartialObjectMetadata.class, RolloutCoordinator::withoutUnusedParts)
                        .items()
                        .stream())
                .filter(resource -> namespaces.contains(resource.getMetadata().getNamespace()))
                .toList();
        return new Listing(
                all,
                all.stream()
                        .flatMap(resource ->
                                annotation.read(resource).flatMap(state -> Participant.of(resource, state)).stream())
                        .toList());
    }

    private static PartialObjectMetadata withoutUnusedParts(PartialObjectMetadata resource) {
        resource.getMetadata().setManagedFields(List.of());
        resource.getMetadata().getAnnotations().remove("kubectl.kubernetes.io/last-applied-configuration");
        return resource;
    }

    private synchronized void schedule(Instant time) {
        if (nextPoll == null || time.isBefore(nextPoll)) {
            nextPoll = time;
            Objects.requireNonNull(queue).schedulePoll().accept(time);
        }
    }
}
