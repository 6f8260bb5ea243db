package io.davit.builtin.networking;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** Validation for IPAddresses: the name is the address, and the parent reference is immutable. */
final class IpAddressStrategy extends KindStrategy {

    IpAddressStrategy() {
        super(IpValidation::validateCanonicalAddress);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field parent = Field.of(object).get("spec", "parentRef");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        if (parent.isAbsent()) {
            fieldValidator.required(parent);
            return;
        }
        if (!parent.get("group").isZeroValue()) {
            fieldValidator.validateString(parent.get("group"), Names::dns1123Subdomain);
        }
        fieldValidator.validateRequiredString(parent.get("resource"), Names::pathSegment);
        fieldValidator.validateRequiredString(parent.get("name"), Names::pathSegment);
        if (!parent.get("namespace").isZeroValue()) {
            fieldValidator.validateString(parent.get("namespace"), Names::pathSegment);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec", "parentRef");
        if (!now.semanticallyEquals(Field.of(old).get("spec", "parentRef"))) {
            validate(object, errors);
            Object badValue = now.isAbsent() ? null : GoStructFormat.format("ParentReference", now.value());
            errors.invalid(now.path(), badValue, "field is immutable");
        }
    }
}
