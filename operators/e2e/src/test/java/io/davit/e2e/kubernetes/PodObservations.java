package io.davit.e2e.kubernetes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Describes what users can see of a node's pods, one fact per line, without times, addresses and IDs. */
final class PodObservations {

    private static final Set<String> VOLATILE_FIELDS =
            Set.of("startTime", "startedAt", "finishedAt", "lastTransitionTime", "lastProbeTime", "podIP", "podIPs");

    /** Warnings that depend on timing, such as a probe that runs before its server listens. */
    private static final Pattern TIMING_DEPENDENT_WARNING_PATTERN =
            Pattern.compile("connection refused|/tmp/up|^FailedMount|^BackOff|combined from similar");

    private PodObservations() {}

    /** Returns the status, the warnings and the journal of each pod. */
    static Map<String, String> collect(Node node) throws IOException, InterruptedException {
        JsonNode warnings = node.get("events --field-selector type=Warning").path("items");
        List<String> journals = node.run("cd " + PodScenario.JOURNAL_DIRECTORY + "; grep -r '' || true")
                .lines()
                .toList();
        Map<String, String> all = new TreeMap<>();
        for (JsonNode pod : node.get("pods").path("items")) {
            String name = pod.at("/metadata/name").asString();
            List<String> lines = new ArrayList<>();
            flatten("", pod.path("status"), lines);
            lines.sort(null);
            warnings.valueStream()
                    .filter(event ->
                            event.at("/involvedObject/name").asString("").equals(name))
                    .map(event -> event.path("reason").asString() + ": "
                            + normalize(event.path("message").asString("").strip()))
                    .filter(TIMING_DEPENDENT_WARNING_PATTERN.asPredicate().negate())
                    .distinct()
                    .sorted()
                    .forEach(lines::add);
            journals.stream()
                    .filter(line -> line.startsWith(name + ":"))
                    .forEach(line -> lines.add("journal: " + line.substring(name.length() + 1)));
            all.put(name, String.join("\n", lines));
        }
        return all;
    }

    private static void flatten(String path, JsonNode value, List<String> lines) {
        if (value.isObject()) {
            value.propertyStream()
                    .filter(field -> !VOLATILE_FIELDS.contains(field.getKey()))
                    .forEach(field -> flatten(path + "/" + field.getKey(), field.getValue(), lines));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                flatten(path + "/" + value.path(i).path("type").asString(Integer.toString(i)), value.path(i), lines);
            }
        } else {
            lines.add(path + ": " + normalize(value.asString("")));
        }
    }

    private static String normalize(String text) {
        return text.replaceAll("[0-9a-f]{64}|[0-9a-f-]{36}", "ID").replace("\n", "\\n");
    }
}
