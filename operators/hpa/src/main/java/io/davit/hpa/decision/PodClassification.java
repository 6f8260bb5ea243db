package io.davit.hpa.decision;

/** The classification of a pod for one metric, with its reason. */
public enum PodClassification {
    COUNTED(Group.READY, "counts"),
    DELETED(Group.IGNORED, "is being deleted"),
    TERMINATED(Group.IGNORED, "has ended"),
    PENDING(Group.UNREADY, "has not started yet"),
    UNMEASURED(Group.MISSING, "has no metric"),
    UNKNOWN(Group.UNREADY, "has no readiness status yet"),
    STARTING(Group.UNREADY, "started recently and is not ready"),
    JUST_READY(Group.UNREADY, "was not yet ready when its sample window began"),
    NEVER_READY(Group.UNREADY, "has not been ready since it started"),
    /** Safe mode only. */
    NOT_READY(Group.UNREADY, "is not ready"),
    /** Safe mode only. */
    WARMING_UP(Group.UNREADY, "has been ready for less than a minute");

    /** How the algorithm treats a pod. */
    enum Group {
        READY,
        UNREADY,
        MISSING,
        IGNORED
    }

    private final Group group;
    private final String reason;

    PodClassification(Group group, String reason) {
        this.group = group;
        this.reason = reason;
    }

    Group group() {
        return group;
    }

    /** Returns the reason as a phrase that follows the pod's name. */
    public String reason() {
        return reason;
    }
}
