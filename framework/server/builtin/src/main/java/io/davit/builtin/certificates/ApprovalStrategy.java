package io.davit.builtin.certificates;

import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for the {@code approval} subresource, which changes only the approval conditions. */
record ApprovalStrategy(CertificateRequestStrategy parentStrategy) implements Strategy {

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("spec", object, old);
        ObjectNode status = Defaulting.ensureObject(object, "status");
        ObjectNode before = Defaulting.objectOrNull(old, "status");
        Defaulting.copyField("certificate", status, before);
        CertificateConditions.setTimestamps(status, before, parentStrategy.currentTimestamp());
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("status", "conditions");
        CertificateConditions.validateConditions(now, FieldValidator.reportingTo(errors));
        CertificateConditions.validateConditionsUpdate(
                now, Field.of(old).get("status", "conditions"), true, FieldValidator.reportingTo(errors));
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return parentStrategy.checkName(name, prefix);
    }
}
