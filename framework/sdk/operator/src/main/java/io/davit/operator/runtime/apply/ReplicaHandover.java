package io.davit.operator.runtime.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.api.UncachedMetadataReader;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a workload's size when a method stops setting {@code replicas}, as it must for an autoscaler. Server-side apply
 * would reset the field to 1, so the operator applies the current value until another field manager changes it. Zero
 * becomes one, because a HorizontalPodAutoscaler never scales up from it.
 */
public final class ReplicaHandover {
    private ReplicaHandover() {}

    static ObjectNode keepReplicas(ApiClient api, String operatorName, ObjectNode body, HasMetadata live) {
        if (!(replicasOf(live) instanceof Integer replicas)
                || replicas == 1
                || setsReplicas(body)
                || !ownsReplicas(api, operatorName, live)) {
            return body;
        }
        ObjectNode kept = body.deepCopy();
        kept.withObjectProperty("spec").put("replicas", Math.max(replicas, 1));
        kept.withObjectProperty("metadata")
                .putIfAbsent("resourceVersion", kept.textNode(live.getMetadata().getResourceVersion()));
        return kept;
    }

    /** Returns whether a workload has no replicas, and its manifest leaves their number open. It sends no request. */
    static boolean mayNeedStart(ObjectNode manifest, HasMetadata live) {
        return isAtZero(live) && !setsReplicas(manifest);
    }

    /** Returns whether the operator itself has scaled a workload to zero, with an apply or with a patch. */
    public static boolean isStoppedBy(ApiClient api, String operatorName, HasMetadata live) {
        return isAtZero(live) && ownsReplicas(api, operatorName, live);
    }

    private static boolean isAtZero(HasMetadata live) {
        return Objects.equals(replicasOf(live), 0);
    }

    private static boolean setsReplicas(ObjectNode manifest) {
        return manifest.path("spec").hasNonNull("replicas");
    }

    private static @Nullable Integer replicasOf(HasMetadata live) {
        return switch (live) {
            case Deployment it -> it.getSpec().getReplicas();
            case StatefulSet it -> it.getSpec().getReplicas();
            case ReplicaSet it -> it.getSpec().getReplicas();
            default -> null;
        };
    }

    /** Cached objects have no managed fields. */
    private static boolean ownsReplicas(ApiClient api, String operatorName, HasMetadata live) {
        return UncachedMetadataReader.fetch(
                        api,
                        Kind.of(live),
                        live.getMetadata().getNamespace(),
                        live.getMetadata().getName())
                .stream()
                .flatMap(metadata -> Stream.ofNullable(metadata.getManagedFields()))
                .flatMap(List::stream)
                .anyMatch(entry -> operatorName.equals(entry.getManager())
                        && api.valueTree(entry.getFieldsV1()).path("f:spec").has("f:replicas"));
    }
}
