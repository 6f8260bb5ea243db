package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.step.Outcome;
import io.davit.operator.runtime.reconcile.step.Report;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** The members of one guarded method in one reconciliation. */
interface MemberGroup {

    /** Applies those of the method's changes that disrupt nothing, and creates what the roster permits. */
    Outcome apply(Roster roster);

    /** Takes a snapshot from the caches, to which the other methods then refer. */
    List<Member> snapshot(Roster roster);

    /** See {@link ProcedureEffects#isCurrent}. */
    boolean isCurrent();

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
