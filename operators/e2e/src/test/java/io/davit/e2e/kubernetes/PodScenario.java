package io.davit.e2e.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** An entry of {@code kubelet-comparison.yaml}, which describes the format. */
record PodScenario(String name, JsonNode definition) {

    static final String JOURNAL_DIRECTORY = "/run/journal";

    private static final String SHELL_FUNCTIONS = """
            note() { echo "$*" >>$JOURNAL; }
            idle() { trap 'note TERM $0; exit 0' TERM; touch /tmp/up; sleep 3000 & wait; }
            """;

    /** Returns the pod, with a finalizer that keeps its last status readable. */
    String manifest() {
        ObjectNode pod =
                JsonMapper.shared().createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", name).putArray("finalizers").add("example.com/keep");
        ObjectNode spec = pod.putObject("spec")
                .setAll((ObjectNode) definition.path("spec").deepCopy());
        spec.put("nodeName", "node")
                .put("automountServiceAccountToken", false)
                .put("terminationGracePeriodSeconds", 120);
        spec.withArrayProperty("volumes")
                .addObject()
                .put("name", "journal")
                .putObject("hostPath")
                .put("path", JOURNAL_DIRECTORY);
        for (String list : List.of("initContainers", "containers")) {
            spec.path(list).forEach(container -> applyDefaults((ObjectNode) container));
        }
        return pod.toString();
    }

    private void applyDefaults(ObjectNode container) {
        container.put("image", container.path("image").asString("busybox:1.37"));
        container.withArrayProperty("env").addObject().put("name", "JOURNAL").put("value", "/journal/" + name);
        container
                .withArrayProperty("volumeMounts")
                .addObject()
                .put("name", "journal")
                .put("mountPath", "/journal");
        JsonNode script = container.remove("script");
        if (script != null) {
            container
                    .putArray("command")
                    .add("sh")
                    .add("-c")
                    .add(SHELL_FUNCTIONS + script.asString())
                    .add(container.path("name"));
        }
    }

    boolean isActionDue(String observation) {
        return definition.has("then")
                && Pattern.compile(definition.path("when").asString("/Ready/status: True"))
                        .matcher(observation)
                        .find();
    }

    String actionCommand() {
        return "kubectl " + definition.path("then").asString();
    }

    /** Returns this pod's observation without the lines that are known to differ. */
    String withoutKnownDifferences(Map<String, String> observations) {
        return observations
                .getOrDefault(name, "")
                .lines()
                .filter(Pattern.compile(definition.path("ignore").asString("^$"))
                        .asPredicate()
                        .negate())
                .collect(Collectors.joining("\n"));
    }

    String expectedObservation() {
        return definition.path("expect").asString();
    }
}
