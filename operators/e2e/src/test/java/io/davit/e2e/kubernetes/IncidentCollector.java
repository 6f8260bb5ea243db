package io.davit.e2e.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Finds what an administrator would be alarmed by: pods on unusable nodes, container restarts, forbidden requests of service accounts, and stack traces in logs. */
final class IncidentCollector {

    /** With the line before, which names the exception. A frame may also be escaped inside a structured log line. */
    private static final Pattern STACK_TRACE_PATTERN =
            Pattern.compile("(?m)^.*(?:\\n\\s+|\\\\n\\\\t)at [\\w.$/<>]+\\(.*\\)");

    private final Node node;
    private final Set<String> reportedIncidents = new HashSet<>();

    IncidentCollector(Node node) {
        this.node = node;
    }

    /** The incidents since the previous call. */
    List<String> collect() throws IOException, InterruptedException {
        List<String> found = new ArrayList<>(forbiddenRequests());
        for (JsonNode pod : node.get("pods --all-namespaces").path("items")) {
            String assigned = pod.at("/spec/nodeName").asString("node");
            if (!assigned.equals("node")) {
                found.add(pod.at("/metadata/name").asString() + " cannot run on its node, " + assigned);
            }
            for (JsonNode container : pod.at("/status/containerStatuses")) {
                found.addAll(findInContainer(pod.path("metadata"), container));
            }
        }
        return found.stream().filter(reportedIncidents::add).toList();
    }

    private List<String> findInContainer(JsonNode pod, JsonNode container) throws IOException, InterruptedException {
        String name = pod.path("name").asString() + " --namespace "
                + pod.path("namespace").asString();
        List<String> found = new ArrayList<>();
        if (container.path("restartCount").asInt() > 0) {
            found.add(name + " restarted: " + container.path("lastState"));
        }
        if (container.path("state").has("waiting")) {
            return found;
        }
        // Only a pod that is being deleted may have no log.
        String log = node.run("kubectl logs %1$s --container %2$s || kubectl wait --for=delete pod %1$s"
                .formatted(name, container.path("name").asString()));
        STACK_TRACE_PATTERN
                .matcher(log)
                .results()
                .limit(3)
                .forEach(trace -> found.add(name + " logged: " + trace.group()));
        return found;
    }

    /** The audit policy records only service accounts outside of kube-system. */
    List<String> forbiddenRequests() throws IOException {
        try (Stream<String> lines = Files.lines(node.directory().resolve("audit.log"))) {
            return lines.filter(line -> line.endsWith("}") && line.contains("\"code\":403"))
                    .map(JsonMapper.shared()::readTree)
                    .map(event -> "%s was forbidden to %s %s: %s"
                            .formatted(
                                    event.at("/user/username").asString(),
                                    event.path("verb").asString(),
                                    event.path("requestURI").asString(),
                                    event.at("/responseStatus/message").asString("")))
                    .toList();
        }
    }
}
