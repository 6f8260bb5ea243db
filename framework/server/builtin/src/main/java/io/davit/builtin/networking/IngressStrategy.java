package io.davit.builtin.networking;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for Ingresses. */
final class IngressStrategy extends KindStrategy {

    IngressStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    protected ObjectNode newStatus() {
        ObjectNode status = Json.object();
        status.set("loadBalancer", Json.object());
        return status;
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        IngressRules rules = new IngressRules(object, errors);
        rules.validateSpec();
        rules.validateClassAnnotation();
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        new IngressRules(object, errors).validateSpec();
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        new IngressRules(object, errors).validateStatus();
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field ingress = Field.of(object);
        boolean annotated = ingress.get("metadata", "annotations", IngressRules.CLASS_ANNOTATION)
                .isPresent();
        if (old == null && annotated && ingress.get("spec", "ingressClassName").isAbsent()) {
            warn.accept("annotation \"" + IngressRules.CLASS_ANNOTATION
                    + "\" is deprecated, please use 'spec.ingressClassName' instead");
        }
    }
}
