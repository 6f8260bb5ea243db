package io.davit.operator.runtime.reconcile.rollout;

import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.informer.InformerCache;
import io.davit.operator.runtime.informer.SelectedNamespaces;
import io.davit.operator.runtime.informer.WatchScope;
import io.davit.operator.runtime.metrics.Telemetry;
import io.davit.operator.runtime.monitoring.RolloutMeters;
import io.davit.operator.runtime.reconcile.Pacing;
import io.davit.operator.runtime.reconcile.rollout.RolloutOrder.Standing;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Phase;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Proof;
import io.davit.operator.runtime.reconcile.rollout.RolloutState.Wait;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PartialObjectMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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

    private static final View NO_VIEW = new View(List.of(), Set.of(), Map.of(), Standing.UNPROVEN, false);

    private record Queue(Consumer<Instant> schedulePoll, BiConsumer<Key, String> enqueue) {}

    /** @param local the participants that this replica reconciles */
    private record View(
            List<Participant> local, Set<Key> turns, Map<String, Key> failures, Standing standing, boolean listed) {}

    /** @param users the resources that have each reference */
    private record Listing(
            int size, List<Participant> participants, List<Proof> proofs, Map<String, Set<Key>> users, Instant time) {}

    private final RolloutAnnotation annotation;
    private final Pacing pacing;
    private final boolean sharesAcrossNamespaces;
    private final InformerCache<HasMetadata> resources;
    private final ApiClient api;
    private final SelectedNamespaces namespaces;
    private final InstantSource clock;
    private final Duration interval;
    private final Duration haltedInterval;

    /** When each waiting resource was first offered its turn. */
    private final Map<Key, Instant> offeredSince = new ConcurrentHashMap<>();

    private volatile View view = NO_VIEW;
    private volatile @Nullable Queue queue;
    private volatile @Nullable RolloutMeters meters;
    private volatile @Nullable Listing lastListing;
    private @Nullable Instant nextPoll;

    public RolloutCoordinator(
            OperatorPlan plan,
            Pacing pacing,
            InformerCache<HasMetadata> resources,
            ApiClient api,
            SelectedNamespaces namespaces,
            InstantSource clock) {
        this.annotation = new RolloutAnnotation(plan.name());
        this.pacing = pacing;
        this.sharesAcrossNamespaces = !plan.namespaced()
                || plan.steps(Role.RELATED)
                        .anyMatch(step -> step.relatedAnnotation().anyNamespace()
                                || !OperatorPlan.isNamespaced(step.resultShape().type()));
        this.resources = resources;
        this.api = api;
        this.namespaces = namespaces;
        this.clock = clock;
        this.interval = Duration.ofMillis(Math.clamp(pacing.minReadyTime().toMillis(), 200, 5000));
        this.haltedInterval = interval.multipliedBy(HALTED_INTERVAL_FACTOR);
    }

    /** @param schedulePoll replaces the time at which {@link #poll} is called */
    void connect(Consumer<Instant> schedulePoll, BiConsumer<Key, String> enqueue) {
        queue = new Queue(schedulePoll, enqueue);
    }

    public void registerMeters(Telemetry telemetry, BooleanSupplier leading) {
        meters = new RolloutMeters(
                annotation.operatorName(), resources.scope().kind().name(), telemetry, leading);
    }

    void close() {
        Optional.ofNullable(meters).ifPresent(RolloutMeters::close);
    }

    /** Discards what this replica has seen in an earlier term. */
    void reset() {
        view = NO_VIEW;
        lastListing = null;
        offeredSince.clear();
    }

    Pacing pacing() {
        return pacing;
    }

    boolean hasLooked() {
        return view.listed();
    }

    Standing standing() {
        return view.standing();
    }

    Optional<Key> findFailure(Set<String> causes) {
        Map<String, Key> failures = view.failures();
        return causes.stream().map(failures::get).filter(Objects::nonNull).findFirst();
    }

    /** Returns whether another resource has recorded a reference. */
    boolean isShared(String reference, Key resource) {
        Listing listing = lastListing instanceof Listing last
                        && clock.instant().isBefore(last.time().plus(delayAfter(last, interval)))
                ? last
                : list();
        return listing.users().getOrDefault(reference, Set.of()).stream().anyMatch(user -> !user.equals(resource));
    }

    boolean isTurnOf(Key resource) {
        return view.turns().contains(resource);
    }

    /**
     * Returns whether a resource that has stored its claim may start. Of two replicas that claim the last slot, the
     * later one sees the other's claim, so the limit is never exceeded.
     */
    boolean confirm(Key resource) {
        Listing listing = list();
        Stream<Participant> unclaimed = listing.participants().stream()
                .map(each -> each.key().equals(resource) && each.phase().isWaiting() ? each.asPending() : each);
        boolean confirmed = toOrder(listing, unclaimed).next().contains(resource);
        if (!confirmed) {
            View latest = view;
            view = new View(latest.local(), Set.of(), latest.failures(), latest.standing(), latest.listed());
        }
        return confirmed;
    }

    void onReconciled(Key resource, RolloutState before, RolloutState after) {
        boolean changed = !before.equals(after);
        if (!before.turns().keySet().equals(after.turns().keySet())
                || (after.phase() == Phase.FAILED && before.phase() != Phase.FAILED)) {
            offeredSince.remove(resource);
            schedule(clock.instant());
        } else if (changed
                && after.waiting() instanceof Wait wait
                && (wait.held().isEdited() || wait.held().need().impairs())) {
            schedule(clock.instant());
        } else if (before.phase() != Phase.SETTLED || after.phase() != Phase.SETTLED) {
            schedule(clock.instant().plus(changed || !view.listed() ? interval : haltedInterval));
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
                boolean halted = latest.local().stream()
                        .allMatch(each -> latest.failures().containsKey(each.cause()));
                schedule(clock.instant().plus(delayAfter(listing, halted ? haltedInterval : interval)));
            }
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "{} could not list its resources, so the rollout waits: {}",
                    annotation.operatorName(),
                    e.getMessage());
            schedule(clock.instant().plus(haltedInterval));
        }
    }

    private static Duration delayAfter(Listing listing, Duration minimum) {
        return Collections.max(List.of(minimum, INTERVAL_PER_RESOURCE.multipliedBy(listing.size())));
    }

    private View update(Listing listing) {
        RolloutOrder order = toOrder(listing, listing.participants().stream());
        List<Participant> local = listing.participants().stream()
                .filter(each -> resources.get(each.key()).isPresent())
                .toList();
        Map<String, Key> failures = local.isEmpty() ? Map.of() : order.findFailures();
        View latest = new View(local, order.next(), failures, order.standing(), true);
        View earlier = view;
        view = latest;
        if (meters instanceof RolloutMeters gauges) {
            Stream<Key> release = Stream.ofNullable(failures.get(RolloutState.RELEASE));
            gauges.publish(
                    Participant.keysOf(local, Phase::isWaiting).size(),
                    Participant.keysOf(local, Phase.UPDATING::equals).size(),
                    Participant.keysOf(local, Phase.FAILED::equals).size(),
                    Stream.concat(release, failures.values().stream()).toList());
        }
        trackOffers(listing, latest);
        Queue workQueue = Objects.requireNonNull(queue);
        for (Participant each : local) {
            if (latest.turns().contains(each.key())) {
                workQueue.enqueue().accept(each.key(), "it is its turn in the rollout");
            } else if (!earlier.listed()
                    || !Objects.equals(earlier.failures().get(each.cause()), failures.get(each.cause()))
                    || (earlier.standing() != latest.standing() && !each.wasReady())) {
                workQueue.enqueue().accept(each.key(), "the state of the rollout changed");
            }
        }
        return latest;
    }

    private void trackOffers(Listing listing, View latest) {
        Set<Key> pending = Set.copyOf(Participant.keysOf(listing.participants(), Phase::isWaiting));
        offeredSince
                .keySet()
                .removeIf(key -> !pending.contains(key) || !(latest.turns().contains(key) || hasMissedItsTurn(key)));
        latest.turns().forEach(key -> offeredSince.putIfAbsent(key, clock.instant()));
    }

    /** A resource that does not take its turn, as when it cannot be updated at all, goes to the end of the line. */
    private RolloutOrder toOrder(Listing listing, Stream<Participant> participants) {
        List<Participant> line = participants
                .map(each -> each.isPending() && hasMissedItsTurn(each.key()) ? each.asLastInLine() : each)
                .toList();
        return new RolloutOrder(line, listing.proofs(), pacing, clock.instant());
    }

    private boolean hasMissedItsTurn(Key resource) {
        return offeredSince.get(resource) instanceof Instant since
                && clock.instant().isAfter(since.plus(pacing.progressDeadline()));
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
        Listing listing = summarize(all);
        lastListing = listing;
        return listing;
    }

    private Listing summarize(List<PartialObjectMetadata> all) {
        List<Participant> participants = new ArrayList<>();
        Map<String, Set<Key>> users = new HashMap<>();
        List<Proof> proofs = new ArrayList<>();
        for (HasMetadata resource : all) {
            if (annotation.read(resource).orElse(null) instanceof RolloutState state) {
                Key key = Key.of(resource);
                Participant.of(resource, state).stream()
                        .filter(each -> canHave(key, each.cause()))
                        .forEach(participants::add);
                state.applied().inputs().related().keySet().stream()
                        .filter(reference -> canHave(key, reference))
                        .forEach(reference -> users.computeIfAbsent(reference, any -> new HashSet<>())
                                .add(key));
                if (state.proof() instanceof Proof proof && proof.release().equals(pacing.release())) {
                    proofs.add(proof);
                }
            }
        }
        return new Listing(all.size(), participants, proofs, users, clock.instant());
    }

    /** A tenant can write the annotation, and must not take part in the rollout of another tenant's Secret. */
    private boolean canHave(Key resource, String cause) {
        return sharesAcrossNamespaces
                || cause.equals(RolloutState.RELEASE)
                || cause.startsWith("/" + resource.namespace() + "/", cause.indexOf('/'));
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
