package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.plan.Input;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.DesiredRound;
import io.davit.operator.runtime.reconcile.dependent.ObjectId;
import io.davit.operator.runtime.reconcile.placement.Placements;
import io.davit.operator.runtime.reconcile.step.ArgumentResolver;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which work of one reconciliation the last one has already done. If the resource is unchanged, and its
 * dependents have changed only in their status, nothing needs to be adopted, and a {@code @Desired} method with the
 * same arguments is not called. Its live objects are its result.
 */
public final class Reuse {

    /** A method could read the status of its resource, so it is skipped only this long after that has changed. */
    private static final Duration MAX_STATUS_LAG = Duration.ofSeconds(10);

    /** A resource with at most this many objects is cheap to reconcile, so it keeps no results while it is at rest. */
    private static final int FEW_OBJECTS = 5;

    private final OperatorPlan plan;
    private final Placements placements;
    private final boolean enabled;
    private final ArgumentVersions versions;
    private final Map<String, RememberedObjects> reusable = new HashMap<>();
    private final Map<String, LastResults.Result> results = new HashMap<>();
    private @Nullable LastResults last;
    private boolean causedByObjects;
    private boolean adopted;
    private boolean skippedCall;
    private boolean sameObjects;
    private boolean nothingToPrune;

    /** @param needsEveryResult whether the update policy must see each result, as a guarded procedure must */
    public Reuse(Placements placements, boolean needsEveryResult) {
        this.plan = placements.plan();
        this.placements = placements;
        this.enabled = !needsEveryResult && !plan.has(Role.GUARD);
        this.versions = new ArgumentVersions(plan);
    }

    /** Uses the last results, unless the resource or one of the changed dependents needs all work to be done. */
    public void offer(@Nullable LastResults offered, HasMetadata resource, Set<ChangedDependent> changed, Instant now) {
        causedByObjects = true;
        if (offered == null
                || !offered.resourceVersion.equals(resource.getMetadata().getResourceVersion())
                || (offered.expiry != null && !now.isBefore(offered.expiry))) {
            return;
        }
        long known = 0;
        for (Map.Entry<String, LastResults.Result> each : offered.byMethod.entrySet()) {
            List<RememberedObject> items = each.getValue().objects();
            DependentCaches caches = each.getValue().caches();
            Predicate<ObjectId> isChanged = id -> changed.contains(new ChangedDependent(caches, id));
            RememberedObjects objects = new RememberedObjects(items, List.of(), caches::find);
            if (!objects.load(isChanged)) {
                return;
            }
            known += items.stream().filter(item -> isChanged.test(item.id)).count();
            reusable.put(each.getKey(), objects);
        }
        last = known == changed.size() ? offered : null;
        sameObjects = last != null;
    }

    public Report adopt(Supplier<Report> adoption) {
        Report report = last != null ? Report.EMPTY : adoption.get();
        adopted = !report.hasProblems();
        return report;
    }

    /** Runs the step of a method that determines objects or derives a value, unless its last result still holds. */
    public StepOutcome run(Arguments arguments, HasMetadata owner, DesiredRound round, ArgumentResolver.Body body)
            throws Exception {
        Step step = arguments.step();
        if (enabled && step.role() == Role.DERIVED) {
            versions.record(arguments);
        }
        if (!enabled || step.role() != Role.DESIRED) {
            return body.run(arguments);
        }
        ChangePlanner planner =
                placements.clusterOf(step, owner).orElseThrow().desired().planner();
        OptionalLong version = versions.record(arguments);
        LastResults.Result before = last == null ? null : last.byMethod.get(step.name());
        if (before != null
                && before.caches().equals(planner.caches())
                && version.isPresent()
                && version.equals(before.arguments())
                && arguments.permit().allows(Permit.DELETE)
                && reusable.get(step.name()) instanceof RememberedObjects objects
                && (!isTakenByAnother(step) || objects.load(any -> true))
                && claim(step, before, planner, round)) {
            skippedCall = true;
            results.put(step.name(), before);
            return StepOutcome.of(new StepResult.Objects(objects, Permit.DELETE));
        }
        boolean sameSoFar = sameObjects;
        sameObjects = false;
        StepOutcome outcome = body.run(arguments);
        if (!(outcome.result() instanceof StepResult.Objects live)
                || !live.permit().allows(Permit.DELETE)
                || outcome.report().hasProblems()
                || !outcome.report().warnings().isEmpty()
                || !outcome.report().requeue().equals(Requeue.NEVER)) {
            return outcome;
        }
        List<RememberedObject> items =
                live.objects().stream().map(RememberedObject::new).toList();
        results.put(step.name(), new LastResults.Result(version, planner.caches(), items));
        sameObjects = sameSoFar && before != null && idsOf(before.objects()).equals(idsOf(items));
        return new StepOutcome(
                new StepResult.Objects(
                        new RememberedObjects(items, live.objects(), planner.caches()::find), Permit.DELETE),
                outcome.report());
    }

    /** Such a method must not receive an object that has drifted and whose event is still on its way. */
    private boolean isTakenByAnother(Step source) {
        return plan.steps().stream()
                .anyMatch(step -> (step.role() != Role.READY || step.inputs().size() > 2)
                        && step.inputStepNames().anyMatch(source.name()::equals));
    }

    /** Keeps other methods from returning the same objects. Returns false if one already has. */
    private boolean claim(Step step, LastResults.Result result, ChangePlanner planner, DesiredRound round) {
        return plan.steps(Role.DESIRED)
                        .allMatch(other ->
                                other.name().equals(step.name()) || Collections.disjoint(other.kinds(), step.kinds()))
                || result.objects().stream().allMatch(item -> planner.tryClaim(step, item.id, round));
    }

    private static List<ObjectId> idsOf(List<RememberedObject> items) {
        return items.stream().map(item -> item.id).toList();
    }

    /** @param undesired finds whether there is anything to prune, now or later */
    public Report prune(BooleanSupplier undesired, Supplier<Report> pruning) {
        nothingToPrune = last != null && sameObjects && (last.nothingToPrune || !undesired.getAsBoolean());
        if (nothingToPrune) {
            return Report.EMPTY;
        }
        Report report = pruning.get();
        // Otherwise the first event of each rollout would need a reconciliation to find that out.
        nothingToPrune = report.equals(Report.EMPTY)
                && findOnlyAwaited().anyMatch(Step::returnsWorkload)
                && !undesired.getAsBoolean();
        return report;
    }

    /** Returns the methods whose objects no method receives, if all objects are as desired. */
    private Stream<Step> findOnlyAwaited() {
        // Observations, the time and the problems are arguments that any event may find changed.
        if (results.size() < plan.steps(Role.DESIRED).count()
                || plan.steps().stream()
                        .anyMatch(step -> step.role() == Role.OBSERVED
                                || step.takesProblems()
                                || step.inputs().contains(new Input.Time()))) {
            return Stream.empty();
        }
        Set<String> received = plan.steps().stream()
                .flatMap(step -> Stream.concat(step.inputStepNames(), step.liveStepNames()))
                .collect(Collectors.toSet());
        return plan.steps(Role.DESIRED)
                .filter(step -> !received.contains(step.name())
                        && !step.hasPreviousResultParameter()
                        && plan.findReadinessStep(step).isEmpty());
    }

    private static boolean onlyWaitsForProgress(Report report) {
        return report.hasProblems()
                && report.problems().stream()
                        .allMatch(problem -> problem.severity() == Problem.Severity.WAITING
                                && problem.reason().equals(Problem.PROGRESSING)
                                && !problem.fault());
    }

    /** Returns when the methods that were skipped must see the status that has been reported since their call. */
    public Requeue requeue() {
        return Requeue.at(last != null && skippedCall ? last.expiry : null);
    }

    /**
     * Returns what the next reconciliation may reuse, if that is worth its memory.
     *
     * @param read the resource as this reconciliation has read it
     * @param updated the response to the status write, if there was one. Nothing else may have changed.
     */
    public @Nullable LastResults finish(
            HasMetadata read,
            Optional<HasMetadata> updated,
            Report report,
            StatusWriter<HasMetadata> statusWriter,
            Instant now) {
        HasMetadata resource = updated.orElse(read);
        // More events are likely, unless this one has ended a rollout by making the resource ready.
        boolean active = report.hasProblems()
                || (causedByObjects && statusWriter.reader().notReadySince(read).isEmpty());
        int count = results.values().stream()
                .mapToInt(result -> result.objects().size())
                .sum();
        if (!enabled || !adopted || (!active && count <= FEW_OBJECTS)) {
            return null;
        }
        Instant expiry = last != null && last.expiry != null
                ? last.expiry
                : updated.isPresent() && statusWriter.reportsDiffer(read, resource) ? now.plus(MAX_STATUS_LAG) : null;
        List<LastResults.Result> onlyAwaited = nothingToPrune && onlyWaitsForProgress(report)
                ? findOnlyAwaited().map(step -> results.get(step.name())).toList()
                : List.of();
        return new LastResults(
                resource.getMetadata().getResourceVersion(), results, onlyAwaited, nothingToPrune, expiry);
    }
}
