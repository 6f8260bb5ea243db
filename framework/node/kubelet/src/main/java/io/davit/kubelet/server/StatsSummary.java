package io.davit.kubelet.server;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.access.ResourceUsage.Usage;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;

/** Builds the resource usage of a node and its pods for {@code /stats/summary}. */
final class StatsSummary {

    private static final Usage ZERO_USAGE = new Usage(0, 0);

    private final String timestamp;
    private final ResourceUsage usage;

    private StatsSummary(Instant time, ResourceUsage usage) {
        this.timestamp = time.toString();
        this.usage = usage;
    }

    static ObjectNode build(String node, ClusterView cluster, ResourceUsage usage) {
        StatsSummary summary = new StatsSummary(cluster.now(), usage);
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ObjectNode nodeStats = all.putObject("node").put("nodeName", node);
        ArrayNode pods = all.putArray("pods");
        Usage sum = ZERO_USAGE;
        for (Pod pod : cluster.pods()) {
            if (node.equals(pod.getSpec().getNodeName()) && pod.getStatus() != null) {
                sum = sum.plus(summary.writePodStats(pod, pods.addObject()));
            }
        }
        summary.writeUsage(nodeStats, usage.nodeUsage().orElse(sum));
        return all;
    }

    private Usage writePodStats(Pod pod, ObjectNode podStats) {
        podStats.putObject("podRef")
                .put("name", pod.getMetadata().getName())
                .put("namespace", pod.getMetadata().getNamespace())
                .put("uid", pod.getMetadata().getUid());
        podStats.put("startTime", pod.getStatus().getStartTime());
        ArrayNode containers = podStats.putArray("containers");
        Usage sum = ZERO_USAGE;
        for (Container each : PodContainers.longRunningContainers(pod).toList()) {
            ContainerStatus status =
                    PodContainers.findStatus(pod, each.getName()).orElse(null);
            if (status == null || status.getState() == null || status.getState().getRunning() == null) {
                continue;
            }
            ObjectNode container = containers
                    .addObject()
                    .put("name", status.getName())
                    .put("startTime", status.getState().getRunning().getStartedAt());
            Usage containerUsage = usage.containerUsage(pod, each);
            writeUsage(container, containerUsage);
            sum = sum.plus(containerUsage);
        }
        writeUsage(podStats, sum);
        return sum;
    }

    private void writeUsage(ObjectNode stats, Usage amount) {
        ObjectNode cpu = stats.putObject("cpu").put("time", timestamp).put("usageNanoCores", amount.nanoCores());
        if (amount.cpuNanos() > 0) {
            cpu.put("usageCoreNanoSeconds", amount.cpuNanos());
        }
        stats.putObject("memory")
                .put("time", timestamp)
                .put("usageBytes", amount.memoryBytes())
                .put("workingSetBytes", amount.memoryBytes());
    }
}
