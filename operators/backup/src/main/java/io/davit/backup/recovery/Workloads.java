package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.restore.PvcReferences;
import io.davit.locations.BackupException;
import io.davit.locations.command.ExecPods;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stops and restarts the Deployments and StatefulSets of volumes. An annotation keeps their size across interruptions. */
final class Workloads {

    private static final String REPLICAS_ANNOTATION = "davit.io/replicas-before-recovery";
    private static final int MAX_STOP_POLLS = 120;

    private final ClusterClient api;

    Workloads(ClusterClient api) {
        this.api = api;
    }

    List<HasMetadata> mounting(List<DataPath> volumes) {
        return volumes.stream()
                .map(DataPath::namespace)
                .distinct()
                .flatMap(namespace -> Stream.<HasMetadata>concat(
                        api.list(StatefulSet.class, namespace), api.list(Deployment.class, namespace)))
                .filter(workload -> mountsAny(workload, volumes))
                .toList();
    }

    boolean mountsAny(HasMetadata workload, List<DataPath> volumes) {
        JsonNode tree = api.toTree(workload);
        return volumes.stream()
                .anyMatch(path -> path.isVolume()
                        && path.namespace().equals(workload.getMetadata().getNamespace())
                        && PvcReferences.mountsPvc(tree, path.name()));
    }

    /** Waits up to a minute for the pods to begin terminating. A Restore waits for those that have, and reports the others. */
    void stop(List<DataPath> volumes) {
        List<HasMetadata> workloads = mounting(volumes);
        for (HasMetadata workload : workloads) {
            if (api.toTree(workload)
                    .at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                    .asText()
                    .equals("Delete")) {
                throw new BackupException(
                        "Conflict",
                        "stopping %s would delete its PVCs: set its persistentVolumeClaimRetentionPolicy.whenScaled to Retain"
                                .formatted(Resources.describe(workload)));
            }
        }
        for (HasMetadata workload : workloads) {
            int replicas = api.toTree(workload).at("/spec/replicas").asInt(1);
            if (replicas > 0) {
                scale(workload, 0, Integer.toString(replicas));
            }
        }
        for (int polls = 0;
                polls < MAX_STOP_POLLS && workloads.stream().anyMatch(workload -> hasActivePod(workload, volumes));
                polls++) {
            ExecPods.sleepPollInterval();
        }
    }

    private boolean hasActivePod(HasMetadata workload, List<DataPath> volumes) {
        LabelSelector selector = api.fromTree(api.toTree(workload).at("/spec/selector"), LabelSelector.class);
        return api.list(Pod.class, workload.getMetadata().getNamespace())
                .anyMatch(pod -> !pod.isMarkedForDeletion()
                        && LabelSelectors.matches(selector, pod.getMetadata().getLabels())
                        && mountsAny(pod, volumes));
    }

    /** Restarts the workloads of the volumes, and returns those that stay stopped because they mount an incomplete one. */
    List<HasMetadata> restart(List<DataPath> volumes, List<DataPath> incomplete) {
        List<HasMetadata> stopped = new ArrayList<>();
        for (HasMetadata workload : mounting(volumes)) {
            String replicas = workload.getMetadata().getAnnotations().getOrDefault(REPLICAS_ANNOTATION, "");
            if (replicas.matches("[0-9]{1,9}")) {
                if (mountsAny(workload, incomplete)) {
                    stopped.add(workload);
                } else {
                    scale(workload, Integer.parseInt(replicas), null);
                }
            }
        }
        return stopped;
    }

    private void scale(HasMetadata workload, int replicas, @Nullable String annotation) {
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata/annotations").put(REPLICAS_ANNOTATION, annotation);
        patch.withObject("/spec").put("replicas", replicas);
        api.merge(workload.getClass(), workload.getMetadata(), patch, Recovery.FIELD_MANAGER);
    }
}
