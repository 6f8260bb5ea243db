package io.davit.controllers.workloads.deployments;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The annotations in which a Deployment and its ReplicaSets record revisions and replica counts. */
final class RevisionAnnotations {

    private static final String ANNOTATION_PREFIX = "deployment.kubernetes.io/";
    static final String REVISION_ANNOTATION = ANNOTATION_PREFIX + "revision";
    private static final String REVISION_HISTORY_ANNOTATION = ANNOTATION_PREFIX + "revision-history";
    private static final String DESIRED_REPLICAS_ANNOTATION = ANNOTATION_PREFIX + "desired-replicas";
    private static final String MAX_REPLICAS_ANNOTATION = ANNOTATION_PREFIX + "max-replicas";
    private static final Set<String> SKIPPED_ANNOTATIONS = Set.of(
            REVISION_ANNOTATION,
            REVISION_HISTORY_ANNOTATION,
            DESIRED_REPLICAS_ANNOTATION,
            MAX_REPLICAS_ANNOTATION,
            "kubectl.kubernetes.io/last-applied-configuration",
            "deprecated.deployment.rollback.to");

    private RevisionAnnotations() {}

    static long revisionOf(HasMetadata object) {
        return longAnnotation(object, REVISION_ANNOTATION);
    }

    static long maxRevision(Collection<ReplicaSet> sets) {
        return sets.stream().mapToLong(RevisionAnnotations::revisionOf).max().orElse(0);
    }

    /** Returns the Deployment's desired replicas when the ReplicaSet was last scaled; -1 if unknown. */
    static int desiredReplicas(ReplicaSet set) {
        return annotation(set, DESIRED_REPLICAS_ANNOTATION) == null
                ? -1
                : (int) longAnnotation(set, DESIRED_REPLICAS_ANNOTATION);
    }

    static int maxReplicas(ReplicaSet set) {
        return (int) longAnnotation(set, MAX_REPLICAS_ANNOTATION);
    }

    /** Returns the annotations for the ReplicaSet with the Deployment's current template. */
    static Map<String, String> forNewReplicaSet(
            Deployment deployment, @Nullable ReplicaSet set, long revision, Rollout rollout) {
        Map<String, String> annotations = set == null ? new TreeMap<>() : copyAnnotations(set);
        copyAnnotations(deployment).forEach((name, value) -> {
            if (!SKIPPED_ANNOTATIONS.contains(name)) {
                annotations.put(name, value);
            }
        });
        long before = set == null ? 0 : revisionOf(set);
        if (before < revision) {
            annotations.put(REVISION_ANNOTATION, Long.toString(revision));
            if (before > 0) {
                annotations.merge(REVISION_HISTORY_ANNOTATION, Long.toString(before), (all, last) -> all + "," + last);
            }
        }
        if (set == null) {
            annotations.putAll(replicaAnnotations(rollout));
        }
        return annotations;
    }

    static Map<String, String> withReplicaAnnotations(ReplicaSet set, Rollout rollout) {
        Map<String, String> annotations = copyAnnotations(set);
        annotations.putAll(replicaAnnotations(rollout));
        return annotations;
    }

    private static Map<String, String> replicaAnnotations(Rollout rollout) {
        return Map.of(
                DESIRED_REPLICAS_ANNOTATION,
                Integer.toString(rollout.replicas()),
                MAX_REPLICAS_ANNOTATION,
                Integer.toString(rollout.replicas() + rollout.maxSurge()));
    }

    /** Returns a sorted copy of an object's annotations. */
    static Map<String, String> copyAnnotations(HasMetadata object) {
        return new TreeMap<>(Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of()));
    }

    private static long longAnnotation(HasMetadata object, String name) {
        try {
            String text = annotation(object, name);
            return text == null ? 0 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static @Nullable String annotation(HasMetadata object, String name) {
        return object.getMetadata().getAnnotations() == null
                ? null
                : object.getMetadata().getAnnotations().get(name);
    }
}
