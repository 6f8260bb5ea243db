package io.davit.operator.runtime.reconcile.dependent;

import io.davit.operator.Waiting;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.ApplyPlan;
import io.davit.operator.runtime.apply.ApplyResult;
import io.davit.operator.runtime.apply.ComponentSettings;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries out planned changes. In an upgrade preview, its client sends dry runs. */
public record ChangeExecutor(Applier applier, Ownership ownership, DependentCaches caches) {

    /**
     * Returns the live objects after the changes. An object that waits, as for a name conflict, does not block the
     * others. A rejection holds back the remaining updates, but missing objects are still created.
     */
    public StepOutcome execute(Arguments arguments, List<Change> changes) {
        Step step = arguments.step();
        List<HasMetadata> live = new ArrayList<>();
        List<Report> reports = new ArrayList<>();
        Permit permit = arguments.permit();
        Problem cause = arguments.cause();
        Failure failure = null;
        for (Change change : changes) {
            try {
                execute(step, permit.allows(Permit.UPDATE) ? change : change.withoutUpdate(), reports::add)
                        .ifPresent(live::add);
            } catch (Waiting e) {
                Failure waiting = Failure.of(arguments.resource(), step.name(), e);
                reports.add(Report.of(waiting.retry()));
                failure = failure == null ? waiting : failure;
            } catch (RuntimeException e) {
                Failure rejection = Failure.of(arguments.resource(), step.name(), e);
                if (!(e instanceof KubernetesClientException rejected) || rejected.getCode() / 100 != 4) {
                    failure = rejection;
                    break;
                }
                if (change.withoutUpdate() instanceof Change.None existing) {
                    live.add(existing.live());
                }
                reports.add(Objects.equals(cause, arguments.cause()) ? rejection.report() : Report.EMPTY);
                permit = Permit.CREATE;
                cause = rejection.problem();
            }
        }
        StepResult result = cause == null ? new StepResult.Objects(live, permit) : new StepResult.HeldBack(cause, live);
        return (failure == null ? StepOutcome.of(result) : failure.outcome()).after(Report.of(reports));
    }

    private Optional<HasMetadata> execute(Step step, Change change, Consumer<Report> writes) {
        return switch (change) {
            case Change.None(HasMetadata live) -> Optional.of(live);
            case Change.Apply(ApplyPlan<?> plan) -> Optional.of(apply(step, plan, writes));
            case Change.Adopt(HasMetadata live, DesiredObject<?> desired) -> {
                writes.accept(adopt(step, desired.settings(), live, desired.resource()));
                yield Optional.of(
                        desired.isPreviousResult() ? desired.object() : apply(step, applier.plan(desired), writes));
            }
            case Change.ReplacePod replacement -> Optional.of(replace(step, replacement, writes));
            case Change.KindMissing(Kind<?> kind) -> {
                writes.accept(skip(step, kind));
                yield Optional.empty();
            }
        };
    }

    private static Report skip(Step step, Kind<?> missing) {
        String reason = "MissingKind";
        String message = "the cluster does not serve %s of %s; install its CRD"
                .formatted(missing.plural(), missing.apiVersion());
        if (step.desiredAnnotation().awaited()) {
            throw new Waiting(reason, message);
        }
        return Report.warning(new Problem(step.name(), Problem.Severity.WAITING, reason, message));
    }

    private HasMetadata replace(Step step, Change.ReplacePod change, Consumer<Report> writes) {
        Pod pod = change.live();
        Waiting pending = new Waiting("Recreating", Kind.describe(pod) + " has ended, and is being recreated");
        if (change.delay().isPositive()) {
            throw pending.retryAfter(change.delay());
        }
        applier.deleteForReplacement(change.desired(), pod, "the kubelet has evicted or stopped it");
        writes.accept(Report.of(new Action(step.name(), "deleted", Kind.describe(pod), List.of())));
        if (change.desired().isPreviousResult()) {
            throw pending.retryAfter(Duration.ZERO); // the method must say what the new pod looks like
        }
        return apply(step, applier.plan(change.desired()), writes);
    }

    private HasMetadata apply(Step step, ApplyPlan<?> plan, Consumer<Report> writes) {
        ApplyResult<?> applied = applier.apply(plan);
        writes.accept(report(step, applied));
        return applied.object();
    }

    static Report report(Step step, ApplyResult<?> applied) {
        return applied.outcome() == ApplyResult.Outcome.UNCHANGED
                ? Report.EMPTY
                : Report.of(new Action(
                        step.name(),
                        applied.outcome() == ApplyResult.Outcome.CREATED ? "created" : "changed",
                        Kind.describe(applied.object()),
                        applied.changedFields()));
    }

    public Report adopt(Step step, ComponentSettings settings, HasMetadata object, HasMetadata owner) {
        return ownership.adopt(
                        object, owner, settings, caches.cacheFor(Kind.of(object).type()))
                ? Report.of(new Action(step.name(), "adopted", Kind.describe(object), List.of()))
                : Report.EMPTY;
    }
}
