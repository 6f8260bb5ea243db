package io.davit.registry.admission;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A Secret that a pod references in a volume or environment variable.
 *
 * @param source the source of the reference, as named in error messages
 */
record PodSecrets(String source, String secret) {

    private static final Map<String, String> CONTAINERS = Map.of(
            "initContainers", "init container",
            "containers", "container",
            "ephemeralContainers", "ephemeral container");

    static Stream<PodSecrets> of(JsonNode spec) {
        Stream<PodSecrets> volumes = spec.path("volumes")
                .valueStream()
                .map(volume -> new PodSecrets(
                        "volume with", volume.path("secret").path("secretName").asString("")));
        Stream<PodSecrets> containers = List.of("initContainers", "containers", "ephemeralContainers").stream()
                .flatMap(field -> spec.path(field)
                        .valueStream()
                        .flatMap(container -> ofContainer(
                                CONTAINERS.get(field) + " "
                                        + container.path("name").asString(""),
                                container)));
        return Stream.concat(volumes, containers).filter(each -> !each.secret().isEmpty());
    }

    private static Stream<PodSecrets> ofContainer(String container, JsonNode specification) {
        Stream<PodSecrets> variables = specification
                .path("env")
                .valueStream()
                .map(variable -> new PodSecrets(
                        container + " with envVar " + variable.path("name").asString("") + " referencing",
                        variable.path("valueFrom")
                                .path("secretKeyRef")
                                .path("name")
                                .asString("")));
        Stream<PodSecrets> all = specification
                .path("envFrom")
                .valueStream()
                .map(source -> new PodSecrets(
                        container + " with envFrom referencing",
                        source.path("secretRef").path("name").asString("")));
        return Stream.concat(variables, all);
    }
}
