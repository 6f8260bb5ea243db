package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;

/** A snapshot of the members of one guarded method, and the actions on them. */
interface MemberGroup {

    List<Member> members();

    /** See {@link ProcedureEffects#isCurrent}. */
    boolean isCurrent();

    /** Returns whether a workload's status counts more ready pods than the members that may serve. */
    default boolean hasOutdatedStatus() {
        return false;
    }

    /** Returns a selector that matches at least the members. */
    String labelSelector();

    Optional<? extends HasMetadata> find(Member member);

    /** @throws KubernetesClientException if the member could not be created again after a restart */
    void validateRestart(Member member);

    /** @param requested whether the member must restart even if that takes no change */
    void restart(Member member, boolean requested);

    /** Returns the PVCs that are deleted with a member. */
    List<? extends HasMetadata> volumesOf(Offer removal);

    /** See {@link ProcedureEffects#repair}. */
    Report repair(Member member, Roster.Entry entry);
}
