package io.davit.operator.runtime.reconcile.disruption;

import io.davit.operator.runtime.reconcile.step.Report;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a {@link Procedure} reads from and does to the cluster and the managed system. Any of these may fail. */
public interface ProcedureEffects {

    /** The response of a guard or a {@code @Join} method. */
    record Verdict(Type type, Report report) {
        public static final Verdict PERMITTED = new Verdict(Type.PERMITTED, Report.EMPTY);

        /** What is known about the call. */
        public enum Type {
            PERMITTED,
            /** The method declined, or could not be called. */
            DEFERRED,
            /** The method failed, so its effect is unknown. */
            FAILED,
            /** The method timed out, and may still have an effect. */
            HUNG
        }
    }

    /** Returns whether the API server confirms the snapshot of the members, which came from caches. */
    boolean isCurrent();

    /** Returns whether the API server confirms, after the guard has returned, the facts on which a step was offered. */
    boolean isStillPermitted(Offer offer);

    /** Stores the roster, unless the resource has changed since it was read. */
    void store(Roster roster);

    /** Stores the roster that takes back the start of a removal. If that fails, a later reconciliation stores it first. */
    void storeDeferral(Roster roster);

    /** Returns whether the resource may be among those that are disrupted at once. */
    boolean acquireSlot();

    /** Reports a problem if a dry run of the disruption fails, as for a PodDisruptionBudget. */
    Report rehearse(Offer offer);

    /** Returns why the guard could not be called now, if that is so. */
    Optional<Verdict> findGuardObstacle(Offer offer);

    /** Calls the guard or the {@code @Join} method with a fresh observation. */
    Verdict consult(Offer offer, boolean othersEligible);

    /** Remembers which steps have been declined, and returns since when the first of them has been. */
    Instant recordDeferred(List<Offer> offers);

    /** Returns the UIDs of the PVCs that a removal deletes. */
    List<String> volumesOf(Offer removal);

    /** Evicts, updates or deletes the member. */
    Report disrupt(Offer offer);

    /** Brings a member's objects in line with its entry: provisions it, replaces a failed pod, or deletes what remains of it. */
    Report repair(Member member, Roster.Entry entry);

    /** Warns that a member has come back without its data. */
    void reportNewVolume(Member member);
}
