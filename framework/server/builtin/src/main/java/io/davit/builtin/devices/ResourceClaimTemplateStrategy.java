package io.davit.builtin.devices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for ResourceClaimTemplates, whose spec is immutable. */
final class ResourceClaimTemplateStrategy extends KindStrategy {

    ResourceClaimTemplateStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        ResourceClaimDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(object, "spec"), "spec"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field template = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.validateLabels(template.get("metadata", "labels"));
        ResourceClaimRules.validateSpec(template.get("spec"), fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field now = Field.of(object).get("spec");
        if (!now.semanticallyEquals(Field.of(old).get("spec"))) {
            errors.invalid(
                    now.path(), GoStructFormat.format("ResourceClaimTemplateSpec", now.value()), "field is immutable");
        }
    }
}
