package io.davit.hpa.keda;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The input of one conversion, and the messages that it collects. */
final class ConversionContext {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    final JsonNode scaledObject;
    final String namespace;
    final String kedaNamespace;
    final Set<String> errors = new LinkedHashSet<>();
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> kubectlCommands = new LinkedHashSet<>();
    final Set<String> triggerEndpoints = new LinkedHashSet<>();

    private final KedaObjects kedaObjects;

    ConversionContext(Map<?, ?> scaledObject, KedaObjects kedaObjects, String kedaNamespace) {
        this.scaledObject = OBJECT_MAPPER.valueToTree(scaledObject);
        this.namespace = this.scaledObject.at("/metadata/namespace").asText("");
        this.kedaObjects = kedaObjects;
        this.kedaNamespace = kedaNamespace;
    }

    Optional<JsonNode> find(String kind, String inNamespace, String name) {
        return kedaObjects.find(kind, inNamespace, name).map(OBJECT_MAPPER::valueToTree);
    }

    Conversion toResult(ObjectNode autoscaler) {
        return errors.isEmpty()
                ? new Conversion(
                        OBJECT_MAPPER.convertValue(autoscaler, Map.class),
                        List.of(),
                        List.copyOf(warnings),
                        List.copyOf(kubectlCommands),
                        List.copyOf(triggerEndpoints))
                : new Conversion(null, List.copyOf(errors), List.of(), List.of(), List.of());
    }
}
