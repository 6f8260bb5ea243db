package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the cluster that holds a method's objects for a resource. Objects in a target are unknown while it is unavailable,
 * so whatever needs them throws {@link Waiting} or {@link Stalled}.
 */
public record Placements(
        OperatorPlan plan, ClusterObjects home, TargetConnections connections, PlacementAnnotation annotation) {

    /** Returns the cluster of a method's objects; empty if they belong in a target, and the resource has none yet. */
    public Optional<ClusterObjects> clusterOf(Step step, HasMetadata resource) {
        return step.isInTarget()
                ? Optional.ofNullable(of(resource).get(step.targetMethod()))
                        .map(placement -> sessionAt(placement, resource).objects())
                : Optional.of(home);
    }

    /** Like {@link #clusterOf}, but also empty while the objects are unknown. */
    public Optional<ClusterObjects> findAvailableClusterOf(Step step, HasMetadata resource) {
        try {
            Optional<ClusterObjects> cluster = clusterOf(step, resource);
            cluster.ifPresent(each -> each.requireKnown(step, resource));
            return cluster;
        } catch (Waiting | Stalled e) {
            return Optional.empty();
        }
    }

    /**
     * Like {@link #clusterOf}, but also empty if the user has given up the target.
     *
     * @throws Waiting with the command for that, while the objects are unknown
     */
    public Optional<ClusterObjects> clusterForCleanup(Step step, HasMetadata resource) {
        return step.isInTarget()
                ? Optional.ofNullable(of(resource).get(step.targetMethod()))
                        .flatMap(placement -> sessionUnlessAbandoned(placement, resource))
                        .map(session -> objectsIfKnown(session, step, resource))
                : Optional.of(home);
    }

    private ClusterObjects objectsIfKnown(TargetSession session, Step step, HasMetadata resource) {
        try {
            session.objects().requireKnown(step, resource);
            return session.objects();
        } catch (Waiting e) {
            throw offerToAbandon(session.placement(), resource, e);
        }
    }

    /** @throws Waiting with the command that abandons the objects, while they are unknown */
    Optional<TargetSession> sessionUnlessAbandoned(Placement placement, HasMetadata resource) {
        if (confirmationsOf(resource).abandons(placement)) {
            return Optional.empty();
        }
        try {
            return Optional.of(sessionAt(placement, resource));
        } catch (Waiting | Stalled e) {
            throw offerToAbandon(placement, resource, e);
        }
    }

    /** @throws Waiting with the command that abandons the objects, if they cannot be listed */
    List<HasMetadata> fetchDependents(TargetSession session, HasMetadata resource) {
        try {
            return session.fetchDependents(resource);
        } catch (KubernetesClientException e) {
            throw offerToAbandon(session.placement(), resource, e);
        }
    }

    private Waiting offerToAbandon(Placement placement, HasMetadata resource, RuntimeException thrown) {
        Problem cause = Failure.of(resource, placement.target(), thrown).problem();
        return new Waiting(cause.reason(), confirmationsOf(resource).offerToAbandon(placement, cause.message()));
    }

    Confirmations confirmationsOf(HasMetadata resource) {
        return new Confirmations(resource, annotation.moves(resource));
    }

    /** Returns the existing objects of a {@code @Desired} method. */
    public List<? extends HasMetadata> liveObjects(HasMetadata resource, Step step) {
        return clusterOf(step, resource)
                .<List<? extends HasMetadata>>map(cluster -> cluster.desired().liveObjects(resource, step))
                .orElse(List.of());
    }

    /** Adopts the resource's objects in every cluster that is available. */
    public Report adoptExisting(HasMetadata resource) {
        Report report = home.desired().adoptExisting(resource, Location.HOME::holdsObjectsOf);
        for (Map.Entry<String, Placement> each : of(resource).entrySet()) {
            if (findSessionAt(each.getValue(), resource).orElse(null) instanceof TargetSession session) {
                report = report.and(session.objects()
                        .desired()
                        .adoptExisting(resource, step -> step.targetMethod().equals(each.getKey())));
            }
        }
        return report;
    }

    /** Returns whether it will soon be known if a target of the resource is available, so that its status should wait. */
    public boolean isConnecting(HasMetadata resource) {
        try {
            return plan.hasTargets()
                    && annotation.read(resource).values().stream()
                            .flatMap(placement -> connections.find(placement.target()).stream())
                            .map(connection -> connection.availabilityFor(Key.of(resource)))
                            .anyMatch(each -> each instanceof Availability.Connecting
                                    || (each instanceof Availability.Available(TargetSession session)
                                            && (session.isSuspect() || session.isCongestedFor(Key.of(resource)))));
        } catch (Stalled invalid) {
            return false; // the reconciliation reports it
        }
    }

    /**
     * Returns a problem if another copy of the installation manages the resource in one of its targets. The resource's
     * external resources are then that copy's too, so no method may run.
     */
    public Optional<Problem> findOtherCopy(HasMetadata resource) {
        if (!plan.hasTargets() || (resource.isMarkedForDeletion() && DeletionPolicy.isRetain(resource))) {
            return Optional.empty();
        }
        try {
            return annotation.read(resource).values().stream()
                    .flatMap(placement -> connections.find(placement.target()).stream())
                    .flatMap(connection ->
                            connection.fencingReason().map(reason -> unavailable(connection.name(), reason)).stream())
                    .findFirst()
                    .map(waiting -> Failure.of(resource, "target", waiting).problem());
        } catch (Stalled invalid) {
            return Optional.empty(); // the reconciliation reports it
        }
    }

    private static Waiting unavailable(String target, String reason) {
        return new Waiting("TargetUnavailable", "the target %s is unavailable: %s".formatted(target, reason));
    }

    /** Adds the target's name to what the methods with objects in a target have reported. */
    public Report nameTargets(Report report, StepScope scope) {
        if (!plan.hasTargets()) {
            return report;
        }
        Map<String, String> targetsByMethod = new HashMap<>();
        for (Step step : plan.steps()) {
            if (scope.resultOf(step.targetMethod()) instanceof StepResult.Value(String target, Permit ignored)) {
                targetsByMethod.put(step.name(), target);
            }
        }
        return TargetReports.nameTargets(report, targetsByMethod::get);
    }

    /**
     * Returns the placements by the name of their methods. If {@code kubectl replace} has dropped them, the objects
     * themselves tell where they are.
     */
    Map<String, Placement> of(HasMetadata resource) {
        if (!plan.hasTargets()) {
            return Map.of();
        }
        Map<String, Placement> placements = new TreeMap<>(annotation.read(resource));
        for (Step step : plan.steps()) {
            if (step.role() == Role.DESIRED && step.isInTarget() && !placements.containsKey(step.targetMethod())) {
                connections.all().stream()
                        .flatMap(connection -> connection.session().stream())
                        .filter(session -> !session.objects()
                                .desired()
                                .liveObjects(resource, step)
                                .isEmpty())
                        .findFirst()
                        .ifPresent(session -> placements.put(step.targetMethod(), session.placement()));
            }
        }
        return placements;
    }

    /** Returns the session of the cluster that has this target's name now. */
    TargetSession sessionOf(String target, HasMetadata resource) {
        TargetConnection connection = connections.require(target, Key.of(resource));
        connection.requireNamespaceOf(Key.of(resource));
        return switch (connection.availabilityFor(Key.of(resource))) {
            case Availability.Available(TargetSession session) -> session;
            case Availability.Connecting ignored ->
                throw new Waiting(Problem.PROGRESSING, "the operator is connecting to the target " + target)
                        .retryAfter(Duration.ofSeconds(1));
            case Availability.Unavailable(String reason) -> throw unavailable(target, reason);
        };
    }

    TargetSession sessionAt(Placement placement, HasMetadata resource) {
        TargetSession session = sessionOf(placement.target(), resource);
        if (!session.placement().isSamePlaceAs(placement)) {
            throw new Stalled("TargetChanged", placement.describeChangeTo(session.placement()));
        }
        session.mappedNamespaces().requireAccess(resource);
        return session;
    }

    /** For work that may be put off. The {@code @TargetCluster} method reports why there is no session. */
    Optional<TargetSession> findSessionAt(Placement placement, HasMetadata resource) {
        try {
            return Optional.of(sessionAt(placement, resource));
        } catch (Waiting | Stalled e) {
            return Optional.empty();
        }
    }
}
