package io.davit.builtin.coordination;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for Leases. */
public final class LeaseStrategy extends KindStrategy {

    LeaseStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        dropCoordinatedElectionFields(object);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        dropCoordinatedElectionFields(object);
    }

    /** Drops the fields of coordinated leader election, which is disabled. */
    private static void dropCoordinatedElectionFields(ObjectNode object) {
        Defaulting.ensureObject(object, "spec").remove(List.of("strategy", "preferredHolder"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field duration = Field.of(object).get("spec", "leaseDurationSeconds");
        if (duration.isPresent() && duration.longValue() <= 0) {
            fieldValidator.invalid(duration, "must be greater than 0");
        }
        fieldValidator.validateNonNegative(Field.of(object).get("spec", "leaseTransitions"));
    }
}
