package io.davit.hpa.decision;

/** The scaling algorithm to use. */
public enum ScalingMode {
    /** The standard Kubernetes algorithm. */
    STANDARD,
    /** Safe mode, in which neither a rollout nor a missing metric causes scaling. */
    SAFE
}
