package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.apply.Location;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Deletes the dependents of a resource in all its clusters. In a target, each needs proof that it is the resource's. */
public record Pruners(Placements placements) {

    private static final String DELETION = "deletion";

    /** The dependents of a resource in one cluster. */
    private record Dependents(Pruner pruner, List<? extends HasMetadata> objects) {

        Report named(Report report) {
            return pruner.ownership().metadata().location() instanceof Location.InTarget target
                    ? TargetReports.nameTargets(report, method -> target.name())
                    : report;
        }
    }

    private Pruner home() {
        return placements.home().pruner();
    }

    /** Prunes the clusters that are available. See {@link Pruner#prune}. */
    public Report prune(
            HasMetadata owner,
            StepScope scope,
            Function<List<? extends HasMetadata>, Predicate<HasMetadata>> retentionAtHome) {
        Report report = home().prune(owner, scope, atHome(owner).objects(), retentionAtHome);
        for (Dependents each : cachedInTargets(owner)) {
            report = report.and(each.pruner().prune(owner, scope, each.objects(), any -> object -> false));
        }
        return report;
    }

    /** Returns whether the available clusters have objects that are no longer desired, even if they are still in use. */
    public boolean hasUndesired(HasMetadata owner, StepScope scope) {
        return Stream.concat(Stream.of(atHome(owner)), cachedInTargets(owner).stream())
                .anyMatch(each -> !each.pruner()
                        .planner()
                        .prune(owner, scope, each.objects())
                        .isEmpty());
    }

    /** See {@link Pruner#pruneEventually}. */
    public Report pruneEventually(HasMetadata owner, StepScope scope) {
        return Report.of(Stream.concat(Stream.of(atHome(owner)), cachedInTargets(owner).stream())
                .map(each -> each.pruner().pruneEventually(owner, scope, each.objects()))
                .toList());
    }

    /** Reports a problem while a target is unavailable. See {@link Pruner#deleteAll}. */
    public Report deleteAll(HasMetadata resource, boolean resourceRemains) {
        List<Report> reports = new ArrayList<>();
        for (Dependents each : fetchAll(resource, reports::add)) {
            reports.add(each.named(each.pruner().deleteAll(resource, resourceRemains, each.objects())));
        }
        return Report.of(reports);
    }

    /** Deletes the next objects in reverse dependency order, and reports a problem for each until it is gone. */
    public Report tearDown(HasMetadata resource) {
        List<Report> reports = new ArrayList<>();
        List<Dependents> remaining = fetchAll(resource, reports::add).stream()
                .map(each -> new Dependents(
                        each.pruner(), each.pruner().planner().remainingInTeardown(resource, each.objects())))
                .toList();
        if (reports.isEmpty()) {
            Set<String> required = new HashSet<>();
            remaining.forEach(each -> required.addAll(each.pruner().planner().dependenciesOf(each.objects())));
            for (Dependents each : remaining) {
                List<? extends HasMetadata> next = each.pruner().planner().nextInTeardown(each.objects(), required);
                reports.add(each.named(each.pruner().tearDown(resource, next)));
            }
        }
        return Report.of(reports);
    }

    /** Gives the fields of the dependents in the available clusters to the implementation that the operator replaces. */
    public void handBack(HasMetadata resource) {
        Stream.concat(Stream.of(atHome(resource)), cachedInTargets(resource).stream())
                .forEach(each -> each.objects().stream()
                        .filter(object -> each.pruner().ownership().metadata().isTrusted(object, resource))
                        .forEach(each.pruner().ownership()::handBack));
    }

    private Dependents atHome(HasMetadata resource) {
        return new Dependents(home(), home().dependentsOf(Key.of(resource)));
    }

    private List<Dependents> cachedInTargets(HasMetadata owner) {
        Map<String, Placement> recorded = placements.of(owner);
        return recorded.values().stream()
                .distinct()
                .flatMap(placement -> placements.findSessionAt(placement, owner).stream())
                .map(session -> cachedIn(session, recorded, owner))
                .toList();
    }

    /** The result of a method says nothing about the objects that it has abandoned in another target. */
    private Dependents cachedIn(TargetSession session, Map<String, Placement> recorded, HasMetadata owner) {
        Pruner pruner = session.objects().pruner();
        List<HasMetadata> own = new ArrayList<>();
        List<HasMetadata> unknown = new ArrayList<>();
        for (HasMetadata object : pruner.dependentsOf(Key.of(owner))) {
            if (!session.metadata().isTrusted(object, owner)) {
                unknown.add(object);
            } else if (pruner.planner().findStep(object).stream()
                    .allMatch(step -> session.placement().isSameAs(recorded.get(step.targetMethod())))) {
                own.add(object);
            }
        }
        placements
                .connections()
                .require(session.placement().target(), Key.of(owner))
                .unknownObjects()
                .update(Key.of(owner), session.metadata(), unknown);
        return new Dependents(pruner, own);
    }

    private List<Dependents> fetchAll(HasMetadata resource, Consumer<Report> failures) {
        List<Dependents> found = new ArrayList<>(List.of(atHome(resource)));
        try {
            if (placements.plan().hasTargets()
                    && !DeletionPolicy.isRetain(resource)
                    && !new OrphanMarker(home().api(), home().ownership().metadata()).isOrphaning(resource)) {
                placements.of(resource).values().stream()
                        .distinct()
                        .forEach(placement ->
                                fetch(placement, resource, failures).ifPresent(found::add));
            }
        } catch (Stalled invalidAnnotation) {
            failures.accept(Failure.of(resource, DELETION, invalidAnnotation).report());
        }
        return found;
    }

    private Optional<Dependents> fetch(Placement placement, HasMetadata resource, Consumer<Report> failures) {
        try {
            return placements
                    .sessionUnlessAbandoned(placement, resource)
                    .map(session ->
                            new Dependents(session.objects().pruner(), placements.fetchDependents(session, resource)));
        } catch (Waiting e) {
            failures.accept(Failure.of(resource, DELETION, e).report());
            return Optional.empty();
        }
    }
}
