package io.davit.builtin.admission;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** The base class of the strategies for validating and mutating admission policies. */
abstract class PolicyStrategy extends KindStrategy {

    PolicyStrategy(Trait... traits) {
        super(Names::dns1123Subdomain, traits);
    }

    @Override
    public final void setDefaults(ObjectNode object) {
        PolicyRules.setDefaults(Defaulting.ensureObject(object, "spec"));
    }

    @Override
    public final void validate(ObjectNode object, FieldErrors errors) {
        validate(object, Field.of(Json.object()), errors);
    }

    @Override
    public final void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, Field.of(old), errors);
    }

    /** @param old empty when the policy is created */
    abstract void validate(ObjectNode object, Field old, FieldErrors errors);
}
