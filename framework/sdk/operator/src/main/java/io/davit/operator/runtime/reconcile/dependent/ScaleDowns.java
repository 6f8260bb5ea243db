package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;

/** Keeps a result that does not {@linkplain Permit#DELETE permit deletions} from removing pods with their data. */
final class ScaleDowns {

    private ScaleDowns() {}

    /** Returns the object with the live number of replicas, if it has fewer and the pods may have data. */
    static HasMetadata prevent(ApiClient api, HasMetadata desired, HasMetadata live) {
        ObjectNode tree = api.tree(desired);
        int current = api.tree(live).at("/spec/replicas").asInt();
        if (tree.at("/spec/replicas").asInt(current) >= current || !mayHaveData(live)) {
            return desired;
        }
        tree.withObjectProperty("spec").put("replicas", current);
        return api.value(tree, desired.getClass());
    }

    /** The pods of another operator's resource are unknown. */
    private static boolean mayHaveData(HasMetadata workload) {
        return (workload instanceof StatefulSet set
                        && !set.getSpec().getVolumeClaimTemplates().isEmpty())
                || !(ObjectUsage.podSpecOf(workload) instanceof PodSpec pod)
                || pod.getVolumes().stream().anyMatch(ScaleDowns::isWritable);
    }

    private static boolean isWritable(Volume volume) {
        return volume.getConfigMap() == null
                && volume.getSecret() == null
                && volume.getProjected() == null
                && volume.getDownwardAPI() == null;
    }
}
