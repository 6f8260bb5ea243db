package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.observation.Observations;
import io.davit.operator.runtime.reconcile.step.CurrentResource;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepResult;
import io.davit.operator.runtime.reconcile.step.StepScope;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.StatusReader;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The guarded members of a resource in one reconciliation. Without a {@code @Guard} method, nothing here has an effect. */
public final class Members {
    private final OperatorPlan plan;
    private final Procedures procedures;
    private final StatusReader statusReader;
    private final CurrentResource resource;
    private final Membership membership;

    /**
     * What the resources of one operator share.
     *
     * @param memberships creates a membership that stores its roster with the given function
     */
    public record Factory(
            Procedures procedures,
            BiFunction<MemberMemory, Consumer<Roster>, Membership> memberships,
            StatusReader statusReader) {

        /** Completes a write of the last reconciliation that has failed. No other write may precede this. */
        public Members open(CurrentResource resource, MemberMemory memory) {
            procedures.storePendingDeferral(resource, memory);
            return new Members(this, resource, memberships.apply(memory, roster -> procedures.store(resource, roster)));
        }
    }

    private Members(Factory operator, CurrentResource resource, Membership membership) {
        this.plan = operator.procedures().plan();
        this.procedures = operator.procedures();
        this.statusReader = operator.statusReader();
        this.resource = resource;
        this.membership = membership;
    }

    /** Returns what the guarded methods have returned so far, for the parts that run, prune and diagnose them. */
    public Membership membership() {
        return membership;
    }

    /** Returns why a task may not start, if a member is being disrupted. */
    public Optional<Problem> findDisruption(Step task) {
        return membership.findDisruption(task, resource.get());
    }

    /** Lets a {@linkplain Membership#rollBack rollback} through if the result of a guarded method is unknown. */
    public Report rollBackIfUnknown(Step step, StepResult result, StepScope scope) {
        return plan.isGuarded(step) && result instanceof StepResult.Unknown
                ? membership.rollBack(step, scope, resource.get())
                : Report.EMPTY;
    }

    /**
     * Takes the next step for the members, if there is one. It disrupts at most one of them.
     *
     * @param runTask runs a task without waiting for a disruption, because that disruption waits for the task
     * @param taskUnderWay finds whether a task must finish first
     */
    public Report runProcedure(
            StepScope scope, Observations observations, Consumer<Step> runTask, BooleanSupplier taskUnderWay) {
        if (!plan.has(Role.GUARD)) {
            return Report.EMPTY;
        }
        Deadlocks deadlocks = procedures.findDeadlocks(membership, resource.get(), scope);
        deadlocks.awaitedTasks().forEach(runTask);
        return procedures.run(membership, resource, scope, observations, deadlocks, taskUnderWay.getAsBoolean());
    }

    /** Checks the members of a resource that is about to become ready. */
    public Report confirmReadiness(StepScope scope) {
        return plan.has(Role.GUARD) && !statusReader.isReady(resource.get())
                ? procedures.confirmReadiness(membership, resource.get(), scope)
                : Report.EMPTY;
    }
}
