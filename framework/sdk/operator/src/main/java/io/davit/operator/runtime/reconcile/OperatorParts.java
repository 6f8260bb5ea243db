package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.DeepCopy;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.Applier;
import io.davit.operator.runtime.apply.Marks;
import io.davit.operator.runtime.apply.Ownership;
import io.davit.operator.runtime.apply.Part;
import io.davit.operator.runtime.event.EventRecorder;
import io.davit.operator.runtime.lead.LeaderCalls;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.operator.runtime.status.StatusWriter;
import io.davit.operator.runtime.watch.Scope;
import io.davit.operator.runtime.watch.Watched;
import io.davit.operator.runtime.watch.Watches;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state shared by all reconciliations of one operator in one cluster.
 *
 * @param namespaces the namespaces to watch, or empty for all
 * @param resources the cache of the reconciled resources
 */
record OperatorParts<P extends HasMetadata>(
        OperatorPlan plan,
        Kind<P> kind,
        Set<String> namespaces,
        Watched<P> resources,
        Methods methods,
        Marks marks,
        ApiClient api,
        Ownership ownership,
        Applier applier,
        StatusWriter<P> status,
        OwnObjects own,
        RelatedObjects related,
        ExternalResults external,
        BackgroundWork background,
        EventRecorder events,
        OperatorClock clock,
        ObservationRegistry observations) {

    @SuppressWarnings("unchecked")
    static <P extends HasMetadata> OperatorParts<P> of(
            OperatorPlan plan,
            Object bean,
            ApiClient api,
            LeaderCalls asLeader,
            Watches watches,
            Set<String> namespaces,
            EventRecorder events,
            OperatorClock clock,
            ObservationRegistry observations) {
        Kind<P> kind = Kind.of((Class<P>) plan.resource());
        Marks marks = new Marks(plan.name(), kind);
        Ownership ownership = new Ownership(api, marks);
        return new OperatorParts<>(
                plan,
                kind,
                namespaces,
                watches.of(new Scope<>(kind, plan.selector(), "", namespaces, "")),
                new Methods(plan.type(), plan.steps(), bean, resource -> DeepCopy.ofResource(api, resource), asLeader),
                marks,
                api,
                ownership,
                new Applier(api, marks, ownership),
                new StatusWriter<>(api, kind, plan.name()),
                new OwnObjects(plan, marks, watches, namespaces),
                new RelatedObjects(plan, watches, namespaces),
                new ExternalResults(),
                new BackgroundWork(),
                events,
                clock,
                observations);
    }

    /**
     * Returns the settings of the method that returns such objects; null if an earlier release created the object and
     * no current method does.
     */
    @Nullable
    Part partOf(HasMetadata object) {
        return plan.steps(Role.DESIRED)
                .filter(step ->
                        isSameKind(step, object) && step.desired().value().equals(marks.partOf(object)))
                .findFirst()
                .map(step -> Part.of(plan, step))
                .orElse(null);
    }

    /**
     * Returns whether the object's metadata proves that the operator created it for this resource without {@code keep}.
     *
     * @param owner the resource; null if it is deleted, or if garbage collection will delete its dependents
     */
    boolean isDeletable(HasMetadata object, @Nullable HasMetadata owner) {
        return !object.isMarkedForDeletion()
                && !marks.isKept(object, partOf(object))
                && (marks.isUnowned(object) || (owner != null && marks.isOwnedBy(object, owner)));
    }

    /** Whether a method returns objects of this kind, in any version. */
    static boolean isSameKind(Step desired, HasMetadata object) {
        Class<?> type = desired.gives().type();
        return type == object.getClass()
                || HasMetadata.getFullResourceName(type).equals(HasMetadata.getFullResourceName(object.getClass()));
    }

    /** Runs a step of a reconciliation in its own observation. */
    void observe(Step step, Runnable part) {
        Observation.createNotStarted("controller.runtime.reconcile.method", observations)
                .contextualName(plan.name() + " " + step.name())
                .lowCardinalityKeyValue("controller", plan.name())
                .lowCardinalityKeyValue("method", step.name())
                .observe(part);
    }
}
