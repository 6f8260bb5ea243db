package io.davit.test.golden;

import io.davit.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A sequence of requests, with the responses recorded from kube-apiserver.
 *
 * @param name the directory and file, such as {@code write/create.yaml}
 */
record GoldenCase(String name, ObjectNode content) {

    /** All cases below a folder, by name. */
    static List<GoldenCase> loadAll(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .map(file -> read(root, file))
                    .toList();
        }
    }

    private static GoldenCase read(Path root, Path file) {
        try {
            JsonNode content = PlainYaml.parse(Files.readString(file));
            return new GoldenCase(root.relativize(file).toString().replace('\\', '/'), (ObjectNode) content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String description() {
        return content.path("about").asString("");
    }

    /** Returns whether the case expects an API server without controllers. */
    boolean isApiOnly() {
        return content.path("profile").asString("bare").equals("bare");
    }

    Set<String> requirements() {
        Set<String> all = new HashSet<>();
        content.path("needs").forEach(each -> all.add(each.asString()));
        return all;
    }

    boolean usesKubectl() {
        return steps().stream().anyMatch(step -> step.has("kubectl"));
    }

    List<ObjectNode> steps() {
        List<ObjectNode> all = new ArrayList<>();
        content.path("steps").forEach(each -> all.add((ObjectNode) each));
        return all;
    }

    /** A step's name; steps without one are numbered. */
    String stepId(ObjectNode step) {
        return step.path("id").asString("s" + (steps().indexOf(step) + 1));
    }

    long recordedResponseCount() {
        return steps().stream().filter(step -> step.has("answer")).count();
    }

    /** Returns the case without its responses, as compact JSON. */
    String toJsonWithoutResponses() {
        ObjectNode withoutResponses = Json.object();
        withoutResponses.setAll(content);
        ArrayNode steps = withoutResponses.putArray("steps");
        for (ObjectNode step : steps()) {
            ObjectNode copy = Json.object();
            copy.setAll(step);
            copy.remove("answer");
            steps.add(copy);
        }
        return Json.text(withoutResponses);
    }
}
