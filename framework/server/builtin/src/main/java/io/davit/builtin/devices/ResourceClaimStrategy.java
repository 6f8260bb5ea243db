package io.davit.builtin.devices;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.builtin.rules.Rules;
import io.davit.builtin.rules.Shown;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import tools.jackson.databind.node.ObjectNode;

/** ResourceClaims: the spec is immutable. */
final class ResourceClaimStrategy extends KindStrategy {

    ResourceClaimStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    @Override
    public void defaults(ObjectNode object) {
        ResourceClaimDefaults.apply(Fill.object(object, "spec"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        ResourceClaimRules.check(Field.of(object).get("spec"), Rules.into(errors));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        if (!now.same(Field.of(old).get("spec"))) {
            errors.invalid(now.path(), Shown.of("ResourceClaimSpec", now.value()), "field is immutable");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        if (status.get("reservedFor").size() > 0 && status.get("allocation").isAbsent()) {
            errors.forbidden(status.get("reservedFor").path(), "may not be specified when `allocated` is not set");
        }
    }
}
