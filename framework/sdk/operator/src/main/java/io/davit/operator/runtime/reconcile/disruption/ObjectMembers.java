package io.davit.operator.runtime.reconcile.disruption;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Desired;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.ApplyForecast;
import io.davit.operator.runtime.apply.DesiredObject;
import io.davit.operator.runtime.apply.OwnershipMetadata;
import io.davit.operator.runtime.reconcile.dependent.Change;
import io.davit.operator.runtime.reconcile.dependent.ChangeExecutor;
import io.davit.operator.runtime.reconcile.dependent.ChangePlanner;
import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.davit.operator.runtime.reconcile.dependent.FinishedPods;
import io.davit.operator.runtime.reconcile.dependent.Pruner;
import io.davit.operator.runtime.reconcile.step.Arguments;
import io.davit.operator.runtime.reconcile.step.Failure;
import io.davit.operator.runtime.reconcile.step.Permit;
import io.davit.operator.runtime.reconcile.step.ReadinessRules;
import io.davit.operator.runtime.reconcile.step.Report;
import io.davit.operator.runtime.reconcile.step.StepOutcome;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Members that are the pods or workloads which a method returns. An outdated pod is recreated, and a workload is updated. */
public record ObjectMembers(
        ChangePlanner planner,
        ChangeExecutor executor,
        Applier applier,
        DependentCaches dependents,
        Pruner pruner,
        ReadinessRules readiness,
        MemberRevisions revisions,
        MemberClient client,
        OwnershipMetadata metadata)
        implements MemberForm {

    @Override
    public HasMetadata stamp(DesiredObject<?> desired) {
        return desired.isPreviousResult() ? desired.object() : revisions.stamp(desired.object());
    }

    @Override
    public StepOutcome apply(Arguments arguments, Collection<DesiredMembers.Item> items, Roster roster) {
        Step step = arguments.step();
        List<Change> changes = new ArrayList<>();
        Report report = Report.EMPTY;
        for (DesiredMembers.Item each : items) {
            DesiredObject<?> desired = each.desired();
            if (planner.plan(desired) instanceof Change.Adopt adoption) {
                report = report.and(executor.adopt(step, desired.settings(), adoption.live(), desired.resource()));
            }
            HasMetadata live = desired.cache()
                    .get(desired.key())
                    .filter(object -> isOwned(object, arguments.resource(), step))
                    .orElse(null);
            if (live == null) {
                if (roster.permitsCreation(new Member.Id(RosterAnnotation.groupOf(step), desired.key()))) {
                    changes.add(planner.plan(each.basedOn(null)));
                }
            } else if (live instanceof Pod pod) {
                if (!FinishedPods.hasFinished(pod)) {
                    report = report.and(updateMetadata(arguments, each, pod));
                    desired.cache().get(desired.key()).ifPresent(current -> changes.add(new Change.None(current)));
                }
            } else {
                boolean untouched = live.isMarkedForDeletion() || desired.isPreviousResult() || isOutdated(each, live);
                changes.add(
                        untouched
                                ? new Change.None(live)
                                : planner.plan(each.basedOn(live).withRecreation(false, Desired.Cascade.AUTO)));
            }
        }
        return executor.execute(arguments, changes).after(report);
    }

    @Override
    public ApplyForecast forecast(Step step, DesiredObject<?> desired) {
        DesiredMembers.Item item = new DesiredMembers.Item(desired, stamp(desired));
        HasMetadata live = desired.cache()
                .get(desired.key())
                .filter(object -> isOwned(object, desired.resource(), step))
                .orElse(null);
        if (live != null && isOutdated(item, live)) {
            return new ApplyForecast(ApplyForecast.Effect.DISRUPTS, live);
        }
        if (live instanceof Pod pod) {
            boolean unchanged = desired.isPreviousResult()
                    || revisions.metadataPatch(item.stamped(), pod, false).isEmpty();
            return new ApplyForecast(unchanged ? ApplyForecast.Effect.NONE : ApplyForecast.Effect.CHANGES, pod);
        }
        return applier.forecast(desired.isPreviousResult() ? desired : item.basedOn(live));
    }

    @Override
    public MemberGroup read(Query query) {
        return new ObjectGroup(query, this);
    }

    private Report updateMetadata(Arguments arguments, DesiredMembers.Item item, Pod live) {
        ObjectNode patch = revisions.metadataPatch(item.stamped(), live, isOutdated(item, live));
        if (patch.isEmpty()
                || live.isMarkedForDeletion()
                || !arguments.permit().allows(Permit.UPDATE)
                || item.desired().isPreviousResult()) {
            return Report.EMPTY;
        }
        try {
            return MemberClient.report(
                    arguments.step(), "changed", client.patch(live, patch, dependents.cacheFor(Pod.class)));
        } catch (KubernetesClientException e) {
            return Failure.of(arguments.resource(), arguments.step().name(), e).report();
        }
    }

    boolean isOwned(HasMetadata object, HasMetadata resource, Step step) {
        return metadata.isOwnedBy(object, resource)
                && metadata.componentNameOf(object)
                        .equals(step.desiredAnnotation().value());
    }

    boolean isOutdated(DesiredMembers.Item item, HasMetadata live) {
        return !item.desired().isPreviousResult()
                && !live.isMarkedForDeletion()
                && revisions.isOutdated(item.desired(), item.stamped(), live);
    }
}
