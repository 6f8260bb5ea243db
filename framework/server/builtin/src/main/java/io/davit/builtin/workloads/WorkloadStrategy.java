package io.davit.builtin.workloads;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.pods.AlphaFields;
import io.davit.builtin.pods.PodWarnings;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base class of strategies for workloads with a pod template. It enforces an immutable selector, validates replica
 * counts, and warns about the template.
 */
abstract class WorkloadStrategy extends KindStrategy {

    private final List<String> statusCountFields;

    /**
     * @param statusCountFields the status fields that must not be negative
     */
    WorkloadStrategy(Function<String, List<String>> nameValidator, List<String> statusCountFields) {
        super(nameValidator, Trait.STATUS, Trait.GENERATION);
        this.statusCountFields = statusCountFields;
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        AlphaFields.dropFromTemplate(object, null);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        AlphaFields.dropFromTemplate(object, old);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field before = Field.of(old).get("spec");
        WorkloadRules.validateImmutable(
                "selector", Field.of(object).get("spec"), before, FieldValidator.reportingTo(errors));
    }

    @Override
    protected final void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field status = Field.of(object).get("status");
        ReplicaCounts.validateNotNegative(status, statusCountFields, fieldValidator);
        validateReplicaCounts(status, Field.of(old).get("status"), fieldValidator);
    }

    /** Checks that the replica counts in a status are consistent. */
    abstract void validateReplicaCounts(Field status, Field old, FieldValidator fieldValidator);

    /** Returns whether the object's name is the prefix of its pods' names, and should therefore be a DNS label. */
    boolean usesNameAsPodPrefix() {
        return true;
    }

    @Override
    public final void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        if (old == null && usesNameAsPodPrefix()) {
            WorkloadRules.addNameWarnings(object, warn);
        }
        if (WorkloadRules.isNewGeneration(object, old)) {
            PodWarnings.addTemplateWarnings(Field.of(object).get("spec").get("template"), warn);
        }
    }
}
