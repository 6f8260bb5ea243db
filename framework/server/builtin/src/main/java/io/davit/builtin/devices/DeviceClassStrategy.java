package io.davit.builtin.devices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.limits.ResourceNames;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Validation for DeviceClasses. */
final class DeviceClassStrategy extends KindStrategy {

    private static final int MAX_CONFIGURATIONS = 32;

    DeviceClassStrategy() {
        super(Names::dns1123Subdomain, Trait.GENERATION);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        DeviceRules.validateSelectors(spec.get("selectors"), fieldValidator);
        Field configurations = spec.get("config");
        if (configurations.size() > MAX_CONFIGURATIONS) {
            errors.tooMany(configurations.path(), configurations.size(), MAX_CONFIGURATIONS);
        }
        configurations.items().forEach(each -> DeviceRules.validateConfiguration(each, fieldValidator));
        Field extended = spec.get("extendedResourceName");
        if (extended.isPresent() && !ResourceNames.isExtended(extended.text())) {
            fieldValidator.invalid(extended, "must be a valid extended resource name");
        }
    }
}
