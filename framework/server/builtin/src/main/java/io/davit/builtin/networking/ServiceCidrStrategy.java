package io.davit.builtin.networking;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.IpValidation;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Validation for ServiceCIDRs: one CIDR per IP family, of which the second may be added later. */
final class ServiceCidrStrategy extends KindStrategy {

    ServiceCidrStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field blocks = Field.of(object).get("spec", "cidrs");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        if (blocks.size() == 0) {
            fieldValidator.required(blocks, "at least one CIDR required");
            return;
        }
        if (blocks.size() > 2) {
            errors.invalid(
                    blocks.path(),
                    GoStructFormat.format(
                            "ServiceCIDRSpec", Field.of(object).get("spec").value()),
                    "may only hold up to 2 values");
            return;
        }
        blocks.items().forEach(block -> fieldValidator.validateString(block, IpValidation::validateCanonicalCidr));
        if (blocks.size() == 2
                && IpValidation.isSameFamily(
                        blocks.strings().get(0), blocks.strings().get(1))) {
            fieldValidator.invalid(
                    blocks, "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field blocks = Field.of(object).get("spec", "cidrs");
        List<Field> now = blocks.items();
        List<Field> before = Field.of(old).get("spec", "cidrs").items();
        boolean second = before.size() == 1 && now.size() == 2;
        if (now.size() != before.size() && !second) {
            errors.invalid(blocks.path(), blocks.valueForError(), "field is immutable");
            return;
        }
        for (int i = 0; i < before.size(); i++) {
            FieldValidator.reportingTo(errors).validateImmutable(now.get(i), before.get(i));
        }
        if (second) {
            validate(object, errors);
        }
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        for (Field block : Field.of(object).get("spec", "cidrs").items()) {
            IpValidation.cidrWarnings(block.path().toString(), block.text()).forEach(warn);
        }
    }
}
