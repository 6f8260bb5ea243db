package io.davit.kubelet.server;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders a {@link StatsSummary} in Prometheus' text format for {@code /metrics/resource}, which metrics-server
 * scrapes. Label values are object names, which need no escaping.
 */
final class ResourceMetrics {

    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final Map<String, StringBuilder> metricFamilies = new TreeMap<>();
    private final long timestampMillis;

    private ResourceMetrics(Instant time) {
        this.timestampMillis = time.toEpochMilli();
    }

    static String render(JsonNode summary) {
        ResourceMetrics metrics =
                new ResourceMetrics(Instant.parse(summary.at("/node/cpu/time").asText()));
        metrics.addUsage("node", "", summary.path("node"));
        for (JsonNode pod : summary.path("pods")) {
            String labels = "namespace=\"%s\",pod=\"%s\""
                    .formatted(
                            pod.at("/podRef/namespace").asText(),
                            pod.at("/podRef/name").asText());
            if (!pod.path("containers").isEmpty()) {
                metrics.addUsage("pod", "{" + labels + "}", pod);
            }
            for (JsonNode container : pod.path("containers")) {
                String containerLabels =
                        "{container=\"%s\",%s}".formatted(container.path("name").asText(), labels);
                metrics.addUsage("container", containerLabels, container);
                metrics.addSample(
                        "container_start_time_seconds",
                        "gauge",
                        containerLabels,
                        Instant.parse(container.path("startTime").asText()).getEpochSecond());
            }
        }
        return String.join("", metrics.metricFamilies.values());
    }

    private void addUsage(String prefix, String labels, JsonNode stats) {
        JsonNode cpu = stats.at("/cpu/usageCoreNanoSeconds");
        if (cpu.isNumber()) {
            addSample(prefix + "_cpu_usage_seconds_total", "counter", labels, cpu.asDouble() / 1e9);
        }
        addSample(
                prefix + "_memory_working_set_bytes",
                "gauge",
                labels,
                stats.at("/memory/workingSetBytes").asLong());
    }

    private void addSample(String name, String type, String labels, Number value) {
        metricFamilies
                .computeIfAbsent(name, key -> new StringBuilder("# TYPE " + name + " " + type + "\n"))
                .append(name + labels + " " + value + " " + timestampMillis + "\n");
    }
}
