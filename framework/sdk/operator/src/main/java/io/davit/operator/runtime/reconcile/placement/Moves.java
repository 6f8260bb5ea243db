package io.davit.operator.runtime.reconcile.placement;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.RunningJobs;
import io.davit.operator.runtime.reconcile.dependent.DeletionPlanner;
import io.davit.operator.runtime.reconcile.step.DeletionPolicy;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Moves the objects of a {@code @TargetCluster} method. A move records the former placement beside the new one, and deletes
 * the former objects once their successors are ready.
 */
public record Moves(Placements placements) {

    /** Returns the start of the keys of the former placements. A restored resource has confirmed no move. */
    private static String prefixOf(Step method, HasMetadata resource) {
        return method.name() + "/" + resource.getMetadata().getUid() + "/";
    }

    static boolean isFormer(String key, Step method, HasMetadata resource) {
        return key.startsWith(prefixOf(method, resource));
    }

    /**
     * Returns the entry that records a confirmed move; empty if the user has given up the former target.
     *
     * @throws Waiting while a Job runs there, or while that is unknown
     */
    Map<String, Placement> begin(Step method, Placement former, TargetSession current, HasMetadata resource) {
        return placements
                .sessionUnlessAbandoned(former, resource)
                .map(session -> {
                    fetchDeletable(method, session, current, resource);
                    return Map.of(
                            prefixOf(method, resource) + placements.annotation().moves(resource), former);
                })
                .orElse(Map.of());
    }

    /**
     * Ends the moves whose new objects are ready, and reports the others.
     *
     * @param ready whether the reconciliation has had no problem
     * @param annotate adds annotations to the resource
     */
    public Report finish(HasMetadata resource, StepScope scope, boolean ready, Consumer<Map<String, String>> annotate) {
        Map<String, Placement> before = placements.annotation().read(resource);
        Map<String, Placement> after = new TreeMap<>(before);
        List<Report> reports = new ArrayList<>();
        for (Step method : placements.plan().steps()) {
            before.forEach((key, former) -> {
                if (method.selectsTarget()
                        && isFormer(key, method, resource)
                        && before.get(method.name()) instanceof Placement current) {
                    reports.add(leave(method, former, current, resource, ready && hasCompleteResults(method, scope)));
                    if (!reports.getLast().hasProblems()) {
                        after.remove(key);
                    }
                }
            });
        }
        if (after.size() < before.size()) {
            annotate.accept(placements
                    .annotation()
                    .format(resource, after, placements.annotation().moves(resource) + 1));
        }
        return Report.of(reports);
    }

    private boolean hasCompleteResults(Step method, StepScope scope) {
        return placements
                .plan()
                .steps(Role.DESIRED)
                .filter(step -> step.targetMethod().equals(method.name()))
                .allMatch(step -> scope.permitOf(step).allows(Permit.DELETE));
    }

    private Report leave(Step method, Placement former, Placement current, HasMetadata resource, boolean ready) {
        if (DeletionPolicy.isRetain(resource)
                || placements.confirmationsOf(resource).abandons(former)) {
            return Report.EMPTY;
        }
        if (!ready) {
            String message = "the objects in the target %s keep running until those in %s are ready"
                    .formatted(former.target(), current.target());
            return Report.of(new Problem(method.name(), Severity.WAITING, Problem.PROGRESSING, message));
        }
        try {
            TargetSession session =
                    placements.sessionUnlessAbandoned(former, resource).orElseThrow();
            List<HasMetadata> objects =
                    fetchDeletable(method, session, placements.sessionAt(current, resource), resource);
            return TargetReports.nameTargets(
                    session.objects().pruner().deleteAll(resource, true, objects), any -> former.target());
        } catch (Waiting | Stalled e) {
            return Failure.of(resource, method.name(), e).report();
        }
    }

    private List<HasMetadata> fetchDeletable(
            Step method, TargetSession former, TargetSession current, HasMetadata resource) {
        DeletionPlanner planner = former.objects().pruner().planner();
        List<HasMetadata> objects = new ArrayList<>();
        for (HasMetadata object : placements.fetchDependents(former, resource)) {
            Optional<Step> step = planner.findStep(object);
            if (step.stream().allMatch(each -> each.targetMethod().equals(method.name()))
                    && !current.holds(former, object, resource)) {
                if (step.filter(each -> each.desiredAnnotation().once()).isPresent()) {
                    new RunningJobs(former.objects().api(), former.metadata().location()).requireDeletable(object);
                }
                objects.add(object);
            }
        }
        return objects;
    }
}
