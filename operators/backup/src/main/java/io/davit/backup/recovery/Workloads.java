package io.davit.backup.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.backup.content.DataPath;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.restore.Databases;
import io.davit.backup.restore.PvcReferences;
import io.davit.locations.BackupException;
import io.davit.locations.command.ExecPods;
import io.davit.operator.Resources;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stops and restarts Deployments and StatefulSets. An annotation keeps their size across interruptions. */
final class Workloads {

    private static final String REPLICAS_ANNOTATION = "davit.io/replicas-before-recovery";
    private static final int MAX_STOP_POLLS = 600;

    private final ClusterClient api;

    Workloads(ClusterClient api) {
        this.api = api;
    }

    List<HasMetadata> in(Collection<String> namespaces) {
        return namespaces.stream()
                .flatMap(namespace -> Databases.liveWorkloads(api, namespace))
                .toList();
    }

    boolean mounts(HasMetadata workload, DataPath volume) {
        return volume.isVolume()
                && volume.namespace().equals(workload.getMetadata().getNamespace())
                && PvcReferences.mountsPvc(api.toTree(workload), volume.name());
    }

    boolean hasReplicas(HasMetadata workload) {
        return replicas(workload) > 0;
    }

    /** Returns whether a recovery has stopped the workload, even if something has scaled it up since. */
    static boolean wasStopped(HasMetadata workload) {
        return workload.getMetadata()
                .getAnnotations()
                .getOrDefault(REPLICAS_ANNOTATION, "")
                .matches("[0-9]{1,9}");
    }

    /**
     * Returns whether the workload cannot have run since a recovery stopped it. Whoever scales it takes over the field,
     * and keeps it after scaling it down again.
     */
    boolean hasStayedStopped(HasMetadata workload) {
        return wasStopped(workload)
                && !hasReplicas(workload)
                && managedFields(workload)
                        .anyMatch(entry ->
                                isOwn(entry) && entry.at("/fieldsV1/f:spec").has("f:replicas"));
    }

    /** Returns the pods of applications that run or are about to. */
    Stream<Pod> activePods(String namespace) {
        return api.list(Pod.class, namespace)
                .filter(pod -> !ExecPods.isHelperPod(pod)
                        && (pod.getStatus() == null
                                || !Set.of("Succeeded", "Failed")
                                        .contains(String.valueOf(pod.getStatus().getPhase()))));
    }

    void requireStoppable(HasMetadata workload) {
        if (api.toTree(workload)
                .at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                .asText()
                .equals("Delete")) {
            throw new BackupException(
                    "Conflict",
                    "stopping %s would delete its PVCs: set its persistentVolumeClaimRetentionPolicy.whenScaled to Retain"
                            .formatted(Resources.describe(workload)));
        }
        DryRuns.merge(api, workload, scalePatch(0, Integer.toString(replicas(workload))));
    }

    /** Waits up to five minutes for the pods to end. A Restore reports those that are left on a volume. */
    void stop(List<HasMetadata> workloads, Consumer<String> steps) {
        for (HasMetadata planned : workloads) {
            reread(planned).filter(this::hasReplicas).ifPresent(workload -> {
                steps.accept("stopping " + Resources.describe(workload));
                patch(workload, scalePatch(0, Integer.toString(replicas(workload))));
            });
        }
        int polls = 0;
        for (HasMetadata workload : workloads) {
            if (isStopping(workload)) {
                steps.accept("waiting until the pods of %s have ended".formatted(Resources.describe(workload)));
            }
            for (; polls < MAX_STOP_POLLS && isStopping(workload); polls++) {
                ExecPods.sleepPollInterval();
            }
        }
    }

    /** Scales a workload back, unless something else has scaled it up, and leaves the field to its other managers. */
    void restart(HasMetadata workload) {
        int replicas = hasReplicas(workload)
                ? replicas(workload)
                : Integer.parseInt(workload.getMetadata().getAnnotations().get(REPLICAS_ANNOTATION));
        releaseFields(patch(workload, scalePatch(replicas, null)));
    }

    /** Otherwise the next server-side apply of another number of replicas, as by Helm 4, would conflict. */
    void releaseFields(HasMetadata workload) {
        if (managedFields(workload).anyMatch(Workloads::isOwn)) {
            ObjectNode patch = ObjectJson.newObject();
            ArrayNode others = patch.withObject("/metadata").putArray("managedFields");
            managedFields(workload).filter(entry -> !isOwn(entry)).forEach(others::add);
            patch(workload, patch);
        }
    }

    private boolean isStopping(HasMetadata workload) {
        LabelSelector selector = api.fromTree(api.toTree(workload).at("/spec/selector"), LabelSelector.class);
        String name = workload.getMetadata().getName();
        return reread(workload).filter(this::hasReplicas).isEmpty()
                && activePods(workload.getMetadata().getNamespace())
                        .filter(pod -> LabelSelectors.matches(
                                selector, pod.getMetadata().getLabels()))
                        .flatMap(pod -> pod.getMetadata().getOwnerReferences().stream())
                        .anyMatch(owner ->
                                owner.getName().equals(name) || owner.getName().startsWith(name + "-"));
    }

    /** Returns the workload as it is now, with its managed fields. */
    private Optional<HasMetadata> reread(HasMetadata workload) {
        return api.get(
                        workload.getClass(),
                        workload.getMetadata().getNamespace(),
                        workload.getMetadata().getName())
                .map(HasMetadata.class::cast);
    }

    private int replicas(HasMetadata workload) {
        return api.toTree(workload).at("/spec/replicas").asInt(1);
    }

    private Stream<JsonNode> managedFields(HasMetadata workload) {
        return reread(workload).stream()
                .flatMap(live -> api.toTree(live).at("/metadata/managedFields").valueStream());
    }

    private static boolean isOwn(JsonNode managedFieldsEntry) {
        return managedFieldsEntry.path("manager").asText().equals(Recovery.FIELD_MANAGER);
    }

    private static ObjectNode scalePatch(int replicas, @Nullable String annotation) {
        ObjectNode patch = ObjectJson.newObject();
        patch.withObject("/metadata/annotations").put(REPLICAS_ANNOTATION, annotation);
        patch.withObject("/spec").put("replicas", replicas);
        return patch;
    }

    private HasMetadata patch(HasMetadata workload, ObjectNode patch) {
        return api.merge(workload.getClass(), workload.getMetadata(), patch, Recovery.FIELD_MANAGER);
    }
}
