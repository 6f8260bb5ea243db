package io.davit.builtin.limits;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Validation for ResourceQuotas. */
final class ResourceQuotaStrategy extends KindStrategy {

    ResourceQuotaStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        validateQuantities(spec.get("hard"), FieldValidator.reportingTo(errors));
        QuotaScopes.validateScopes(spec, FieldValidator.reportingTo(errors));
    }

    private static void validateQuantities(Field amounts, FieldValidator fieldValidator) {
        for (Field.Entry amount : amounts.entries()) {
            ResourceNames.validateQuotaResourceName(amount.value().path(), amount.key(), fieldValidator);
            ResourceNames.validateQuantity(amount.key(), amount.value(), fieldValidator);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field now = Field.of(object).get("spec", "scopes");
        Field before = Field.of(old).get("spec", "scopes");
        if (!Set.copyOf(now.strings()).equals(Set.copyOf(before.strings()))) {
            errors.invalid(now.path(), now.valueForError(), "field is immutable");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        validateQuantities(status.get("hard"), FieldValidator.reportingTo(errors));
        validateQuantities(status.get("used"), FieldValidator.reportingTo(errors));
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        if (old != null) {
            return;
        }
        Field hard = Field.of(object).get("spec", "hard");
        for (String resource : List.of("cpu", "memory", "storage", "ephemeral-storage")) {
            String requestsKey = "requests." + resource;
            if (hard.getMapValue(requestsKey).isAbsent() && (resource.equals("cpu") || resource.equals("memory"))) {
                requestsKey = resource;
            }
            Field requests = hard.getMapValue(requestsKey);
            Field limits = hard.getMapValue("limits." + resource);
            boolean above = requests.isPresent()
                    && limits.isPresent()
                    && requests.quantity().compareTo(limits.quantity()) > 0;
            if (above) {
                warn.accept("ResourceQuota " + requestsKey + " (" + requests.text() + ") should be less than limits."
                        + resource + " (" + limits.text() + ")");
            }
        }
    }
}
