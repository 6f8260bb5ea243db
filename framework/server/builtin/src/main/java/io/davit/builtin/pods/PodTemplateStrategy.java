package io.davit.builtin.pods;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for PodTemplate objects. */
final class PodTemplateStrategy extends KindStrategy {

    PodTemplateStrategy() {
        super(Names::dns1123Subdomain, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        PodSpecDefaults.apply(Defaulting.ensureObject(Defaulting.ensureObject(object, "template"), "spec"));
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        AlphaFields.dropFromSpec(Defaulting.objectOrNull(object, "template"), null);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        AlphaFields.dropFromSpec(Defaulting.objectOrNull(object, "template"), Defaulting.objectOrNull(old, "template"));
    }

    @Override
    protected boolean hasContentChanged(ObjectNode object, ObjectNode old) {
        return !SemanticEquality.equal(object.get("template"), old.get("template"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        PodTemplateRules.validateTemplate(Field.of(object).get("template"), errors);
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        if (old == null || hasContentChanged(object, old)) {
            PodWarnings.addTemplateWarnings(Field.of(object).get("template"), warn);
        }
    }
}
