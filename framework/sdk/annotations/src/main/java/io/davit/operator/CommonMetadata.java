package io.davit.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;

/**
 * A bean that adds labels and annotations to the dependents of all operators in the application. They replace those of the
 * same name that a {@link Desired} method has set. An object that a method returns as it has received it stays unchanged.
 *
 * <p>Each method receives the resource that owns the dependent. It must not modify it, and must depend on nothing else that
 * changes while the application runs.
 */
public interface CommonMetadata {

    default Map<String, String> labels(HasMetadata resource) {
        return Map.of();
    }

    default Map<String, String> annotations(HasMetadata resource) {
        return Map.of();
    }

    /**
     * Returns the labels for the pod templates of Deployments, StatefulSets, DaemonSets, ReplicaSets and CronJobs. Changing
     * them restarts the pods. The template of a Job is immutable, and stays as it is.
     */
    default Map<String, String> podTemplateLabels(HasMetadata resource) {
        return Map.of();
    }

    /** Returns the annotations for the same templates as {@link #podTemplateLabels}. */
    default Map<String, String> podTemplateAnnotations(HasMetadata resource) {
        return Map.of();
    }
}
