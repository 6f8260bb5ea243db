package io.davit.e2e.kubernetes;

import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reports the memory of pods from the kubelet's Summary API. */
final class PodMemory {

    private PodMemory() {}

    /** Returns a line for each pod in the namespace, and one for their total. */
    static String report(Node node, String namespace) throws IOException, InterruptedException {
        String name = node.get("pods --namespace " + namespace)
                .at("/items/0/spec/nodeName")
                .asString();
        JsonNode summary = JsonMapper.shared()
                .readTree(node.run("kubectl get --raw '/api/v1/nodes/%s/proxy/stats/summary?only_cpu_and_memory=true'"
                        .formatted(name)));
        StringBuilder report = new StringBuilder();
        long workingSet = 0;
        long anonymous = 0;
        for (JsonNode pod : summary.path("pods")) {
            if (pod.at("/podRef/namespace").asString().equals(namespace)) {
                long podWorkingSet = pod.at("/memory/workingSetBytes").asLong(0);
                long podAnonymous = pod.at("/memory/rssBytes").asLong(0);
                report.append(formatLine(pod.at("/podRef/name").asString(), podWorkingSet, podAnonymous));
                workingSet += podWorkingSet;
                anonymous += podAnonymous;
            }
        }
        return report + formatLine("all pods", workingSet, anonymous);
    }

    private static String formatLine(String name, long workingSet, long anonymous) {
        return "Memory of %s: working set %d MiB, anonymous %d MiB%n"
                .formatted(name, workingSet >> 20, anonymous >> 20);
    }
}
