package io.davit.operator.runtime.boot;

/** What the administrator has set for one target. */
sealed interface TargetDefinition {

    record Valid(TargetProperties.Cluster cluster) implements TargetDefinition {}

    /** The target exists, but is unavailable until its files are corrected. */
    record Invalid(String reason) implements TargetDefinition {}
}
