package io.davit.builtin.nodes;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.limits.ResourceNames;
import io.davit.builtin.pods.SchedulingRules;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for RuntimeClasses, whose handler is immutable. */
final class RuntimeClassStrategy extends KindStrategy {

    RuntimeClassStrategy() {
        super(Names::dns1123Subdomain);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field runtimeClass = Field.of(object);
        fieldValidator.validateRequiredString(runtimeClass.get("handler"), Names::dns1123Label);
        for (Field.Entry amount : runtimeClass.get("overhead", "podFixed").entries()) {
            FieldPath path = FieldPath.of("overhead", "limits").key(amount.key());
            ResourceNames.validateContainerResourceName(path, amount.key(), fieldValidator);
            ResourceNames.validateQuantity(amount.key(), amount.value().withPath(path), fieldValidator);
        }
        Field scheduling = runtimeClass.get("scheduling");
        fieldValidator.validateLabels(scheduling.get("nodeSelector"));
        SchedulingRules.validateTolerations(scheduling.get("tolerations"), fieldValidator);
        validateUniqueTolerations(scheduling.get("tolerations"), errors);
    }

    private static void validateUniqueTolerations(Field tolerations, FieldErrors errors) {
        List<Field> all = tolerations.items();
        for (int i = 1; i < all.size(); i++) {
            Field each = all.get(i);
            if (all.subList(0, i).stream().anyMatch(each::semanticallyEquals)) {
                errors.duplicate(each.path(), GoStructFormat.format("Toleration", each.value()));
            }
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        FieldValidator.reportingTo(errors)
                .validateImmutable(
                        Field.of(object).get("handler"), Field.of(old).get("handler"));
    }
}
