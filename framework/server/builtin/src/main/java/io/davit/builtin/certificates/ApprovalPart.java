package io.davit.builtin.certificates;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Fill;
import io.davit.builtin.rules.Rules;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for the {@code approval} subresource, which changes only the approval conditions. */
record ApprovalPart(CertificateRequestStrategy main) implements Strategy {

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        Fill.keep("spec", object, old);
        ObjectNode status = Fill.object(object, "status");
        ObjectNode before = Fill.existing(old, "status");
        Fill.keep("certificate", status, before);
        CertificateConditions.stamp(status, before, main.now());
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("status", "conditions");
        CertificateConditions.check(now, Rules.into(errors));
        CertificateConditions.checkChange(now, Field.of(old).get("status", "conditions"), true, Rules.into(errors));
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return main.checkName(name, prefix);
    }
}
