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
record SecretReference(String source, String secretName) {

    private static final Map<String, String> CONTAINER_TYPE_BY_FIELD = Map.of(
            "initContainers", "init container",
            "containers", "container",
            "ephemeralContainers", "ephemeral container");

    static Stream<SecretReference> findInPodSpec(JsonNode spec) {
        Stream<SecretReference> volumes = spec.path("volumes")
                .valueStream()
                .map(volume -> new SecretReference(
                        "volume with", volume.path("secret").path("secretName").asString("")));
        Stream<SecretReference> containers = List.of("initContainers", "containers", "ephemeralContainers").stream()
                .flatMap(field -> spec.path(field)
                        .valueStream()
                        .flatMap(container -> findInContainer(
                                CONTAINER_TYPE_BY_FIELD.get(field) + " "
                                        + container.path("name").asString(""),
                                container)));
        return Stream.concat(volumes, containers)
                .filter(each -> !each.secretName().isEmpty());
    }

    private static Stream<SecretReference> findInContainer(String container, JsonNode specification) {
        Stream<SecretReference> variables = specification
                .path("env")
                .valueStream()
                .map(variable -> new SecretReference(
                        container + " with envVar " + variable.path("name").asString("") + " referencing",
                        variable.path("valueFrom")
                                .path("secretKeyRef")
                                .path("name")
                                .asString("")));
        Stream<SecretReference> all = specification
                .path("envFrom")
                .valueStream()
                .map(source -> new SecretReference(
                        container + " with envFrom referencing",
                        source.path("secretRef").path("name").asString("")));
        return Stream.concat(variables, all);
    }
}
