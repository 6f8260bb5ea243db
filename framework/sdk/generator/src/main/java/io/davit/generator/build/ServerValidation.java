package io.davit.generator.build;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.cel.rule.DefinitionRules;
import io.davit.model.json.Json;
import io.davit.schema.crd.CrdRules;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validates a CRD as the API server does, which includes compiling its CEL rules and estimating their cost. */
final class ServerValidation {
    private ServerValidation() {}

    static List<String> findErrors(CustomResourceDefinition crd) {
        ObjectNode json = (ObjectNode)
                Json.mapper().readTree(new ObjectMapper().valueToTree(crd).toString());
        CrdRules.applyDefaults(json);
        return CrdRules.validateCreate(json, new DefinitionRules()).stream()
                .map(cause -> "%s: the API server would reject this CRD: %s: %s"
                        .formatted(crd.getMetadata().getName(), cause.field(), cause.message()))
                .toList();
    }
}
