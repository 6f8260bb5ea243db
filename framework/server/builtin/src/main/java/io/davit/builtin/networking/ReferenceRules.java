package io.davit.builtin.networking;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;

/** Validates object references that consist of an API group, a kind and a name. */
final class ReferenceRules {

    private ReferenceRules() {}

    static void validateTypedReference(Field reference, FieldValidator fieldValidator) {
        if (reference.get("apiGroup").isPresent()) {
            fieldValidator.validateString(reference.get("apiGroup"), Names::dns1123Subdomain);
        }
        fieldValidator.validateRequiredString(reference.get("kind"), Names::pathSegment);
        fieldValidator.validateRequiredString(reference.get("name"), Names::pathSegment);
    }
}
