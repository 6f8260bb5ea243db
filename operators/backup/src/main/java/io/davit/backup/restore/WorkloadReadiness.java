package io.davit.backup.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.backup.content.ObjectJson;
import io.davit.backup.content.ObjectPath;
import io.davit.backup.content.WorkloadResources;
import io.davit.locations.Disruptions;
import io.davit.locations.command.ExecPods;
import io.davit.operator.client.ClusterClient;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventList;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Waits for restored workloads to start, and tells why they do not. */
public final class WorkloadReadiness {

    private WorkloadReadiness() {}

    /** Returns whether a backed-up Deployment, StatefulSet, DaemonSet or bare pod had a pod that was ready. */
    public static boolean wasReady(JsonNode backedUp) {
        return !WorkloadResources.hasBuiltInOwner(backedUp) && hasReadyPod(backedUp);
    }

    private static boolean hasReadyPod(JsonNode workload) {
        JsonNode status = workload.path("status");
        return status.path("readyReplicas").asInt() + status.path("numberReady").asInt() > 0
                || status.path("conditions")
                        .valueStream()
                        .anyMatch(each -> each.path("type").asText().equals("Ready")
                                && each.path("status").asText().equals("True"));
    }

    /**
     * Returns the workloads that exist, should have pods, and still have no ready one after the timeout, with the causes.
     *
     * @param steps receives what it is waiting for
     */
    public static Map<ObjectPath, String> await(
            ClusterClient api, List<ObjectPath> workloads, Duration timeout, Consumer<String> steps) {
        Map<ObjectPath, String> causes = new LinkedHashMap<>();
        if (workloads.isEmpty()) {
            return causes;
        }
        ClusterObjectClient cluster = new ClusterObjectClient(api, true);
        Function<ObjectPath, Optional<String>> findCause = path -> Disruptions.retry(() -> cluster.get(path)
                .filter(live -> wantsPods(live) && !hasReadyPod(live))
                .map(live -> explain(api, path, live)));
        long start = System.nanoTime();
        for (ObjectPath workload : workloads) {
            Set<String> reported = new HashSet<>();
            Optional<String> cause = findCause.apply(workload);
            while (cause.isPresent() && System.nanoTime() - start < timeout.toNanos()) {
                if (reported.add(cause.get())) {
                    steps.accept("waiting for %s: %s".formatted(workload, cause.get()));
                }
                ExecPods.sleepPollInterval();
                cause = findCause.apply(workload);
            }
            cause.ifPresent(each -> causes.put(workload, each));
        }
        return causes;
    }

    /** A DaemonSet may fit none of this cluster's nodes. */
    private static boolean wantsPods(JsonNode live) {
        return live.at("/spec/replicas").asInt(1) > 0
                && !live.at("/status/phase").asText().equals("Succeeded")
                && (!live.path("status").has("observedGeneration")
                        || live.at("/status/desiredNumberScheduled").asInt(1) > 0);
    }

    private static String explain(ClusterClient api, ObjectPath path, JsonNode live) {
        if (path.resource().equals("pods")) {
            return describe(api.fromTree(live, Pod.class));
        }
        JsonNode selector = live.at("/spec/selector");
        LabelSelector labels = api.fromTree(
                path.group().isEmpty() ? ObjectJson.newObject().set("matchLabels", selector) : selector,
                LabelSelector.class);
        return api.list(Pod.class, path.namespace())
                .filter(pod -> !pod.isMarkedForDeletion()
                        && LabelSelectors.matches(labels, pod.getMetadata().getLabels()))
                .findFirst()
                .map(WorkloadReadiness::describe)
                .or(() -> findCreationFailure(api, live))
                .orElse("it has no pod");
    }

    /** Returns why a workload's pod was rejected. A StatefulSet and a DaemonSet report that only in Events. */
    static Optional<String> findCreationFailure(ClusterClient api, JsonNode workload) {
        return workload.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals("ReplicaFailure"))
                .map(each -> each.path("message").asText())
                .findFirst()
                .or(() -> findFailedCreateEvent(api, workload.path("metadata")));
    }

    private static Optional<String> findFailedCreateEvent(ClusterClient api, JsonNode metadata) {
        String path = "/api/v1/namespaces/%s/events?fieldSelector=reason%%3DFailedCreate,involvedObject.uid%%3D%s"
                .formatted(
                        metadata.path("namespace").asText(),
                        metadata.path("uid").asText());
        try {
            return api.read(path, EventList.class).getItems().stream()
                    .max(Comparator.comparing(event -> Objects.toString(event.getLastTimestamp(), "")))
                    .map(Event::getMessage);
        } catch (KubernetesClientException e) {
            // A CLI user may lack the permission to list Events.
            return Optional.empty();
        }
    }

    static String describe(Pod pod) {
        String name = pod.getMetadata().getName();
        if (pod.getStatus() == null) {
            return "pod %s is pending".formatted(name);
        }
        Stream<String> unschedulable = pod.getStatus().getConditions().stream()
                .filter(each -> each.getType().equals("PodScheduled")
                        && each.getStatus().equals("False"))
                .map(PodCondition::getMessage);
        Stream<String> containers = Stream.concat(
                describeUnready("init container", pod.getStatus().getInitContainerStatuses()),
                describeUnready("container", pod.getStatus().getContainerStatuses()));
        return "pod %s is not ready%s"
                .formatted(
                        name,
                        Stream.concat(unschedulable, containers)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .map(" (%s)"::formatted)
                                .orElse(""));
    }

    private static Stream<String> describeUnready(String type, List<ContainerStatus> containers) {
        return containers.stream()
                .filter(each -> !Boolean.TRUE.equals(each.getReady()) && each.getState() != null)
                .map(each -> "%s %s: %s".formatted(type, each.getName(), describe(each.getState())));
    }

    private static String describe(ContainerState state) {
        if (state.getWaiting() != null) {
            return String.valueOf(state.getWaiting().getReason());
        }
        return state.getTerminated() == null
                ? "Running"
                : "exit code " + state.getTerminated().getExitCode();
    }
}
