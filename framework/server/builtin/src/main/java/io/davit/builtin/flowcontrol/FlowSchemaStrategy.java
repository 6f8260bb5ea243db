package io.davit.builtin.flowcontrol;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for FlowSchemas, which assign requests to priority levels. */
final class FlowSchemaStrategy extends KindStrategy {

    private static final int MAX_PRECEDENCE = 10_000;

    FlowSchemaStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulting.defaultNumberIfZero(Defaulting.ensureObject(object, "spec"), "matchingPrecedence", 1000);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validatePrecedence(spec.get("matchingPrecedence"), Meta.of(object).name(), fieldValidator);
        Field method = spec.get("distinguisherMethod");
        if (method.isPresent()
                && !List.of("ByNamespace", "ByUser").contains(method.get("type").text())) {
            errors.notSupported(
                    method.get("type").path(),
                    GoStructFormat.format("FlowDistinguisherMethod", method.value()),
                    List.of("ByNamespace", "ByUser"));
        }
        Field level = spec.get("priorityLevelConfiguration", "name");
        if (level.isZeroValue()) {
            fieldValidator.required(level, "must reference a priority level");
        } else {
            fieldValidator.validateString(level, Names::dns1123Subdomain);
        }
        spec.get("rules").items().forEach(rule -> FlowSchemaRules.validateRule(rule, fieldValidator));
    }

    private static void validatePrecedence(Field precedence, String name, FieldValidator fieldValidator) {
        if (precedence.longValue() <= 0) {
            fieldValidator.invalid(precedence, "must be a positive value");
        }
        if (precedence.longValue() > MAX_PRECEDENCE) {
            fieldValidator.invalid(precedence, "must not be greater than " + MAX_PRECEDENCE);
        }
        if (precedence.longValue() == 1 && !name.equals("exempt")) {
            fieldValidator.invalid(precedence, "only the schema named 'exempt' may have matchingPrecedence 1");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FlowSchemaRules.validateConditions(object, errors);
    }
}
