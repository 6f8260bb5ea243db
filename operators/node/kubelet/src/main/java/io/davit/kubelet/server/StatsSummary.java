package io.davit.kubelet.server;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.kubelet.access.ClusterView;
import io.davit.kubelet.access.PodContainers;
import io.davit.kubelet.access.ResourceUsage;
import io.davit.kubelet.access.ResourceUsage.Amount;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;

/** Builds the resource usage of a node and its pods for {@code /stats/summary}. */
final class StatsSummary {

    private static final Amount ZERO = new Amount(0, 0);

    private final String time;
    private final ResourceUsage usage;

    private StatsSummary(Instant time, ResourceUsage usage) {
        this.time = time.toString();
        this.usage = usage;
    }

    static ObjectNode of(String node, ClusterView cluster, ResourceUsage usage) {
        StatsSummary summary = new StatsSummary(cluster.now(), usage);
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ObjectNode ofNode = all.putObject("node").put("nodeName", node);
        ArrayNode pods = all.putArray("pods");
        Amount sum = ZERO;
        for (Pod pod : cluster.pods()) {
            if (node.equals(pod.getSpec().getNodeName()) && pod.getStatus() != null) {
                sum = sum.plus(summary.add(pod, pods.addObject()));
            }
        }
        summary.writeUsage(ofNode, usage.ofNode().orElse(sum));
        return all;
    }

    private Amount add(Pod pod, ObjectNode described) {
        described
                .putObject("podRef")
                .put("name", pod.getMetadata().getName())
                .put("namespace", pod.getMetadata().getNamespace())
                .put("uid", pod.getMetadata().getUid());
        described.put("startTime", pod.getStatus().getStartTime());
        ArrayNode containers = described.putArray("containers");
        Amount sum = ZERO;
        for (Container each : PodContainers.longRunning(pod).toList()) {
            ContainerStatus status = PodContainers.status(pod, each.getName()).orElse(null);
            if (status == null || status.getState() == null || status.getState().getRunning() == null) {
                continue;
            }
            ObjectNode container = containers
                    .addObject()
                    .put("name", status.getName())
                    .put("startTime", status.getState().getRunning().getStartedAt());
            Amount containerUsage = usage.of(pod, each);
            writeUsage(container, containerUsage);
            sum = sum.plus(containerUsage);
        }
        writeUsage(described, sum);
        return sum;
    }

    private void writeUsage(ObjectNode of, Amount amount) {
        ObjectNode cpu = of.putObject("cpu").put("time", time).put("usageNanoCores", amount.nanoCores());
        if (amount.cpuNanos() > 0) {
            cpu.put("usageCoreNanoSeconds", amount.cpuNanos());
        }
        of.putObject("memory")
                .put("time", time)
                .put("usageBytes", amount.memoryBytes())
                .put("workingSetBytes", amount.memoryBytes());
    }
}
