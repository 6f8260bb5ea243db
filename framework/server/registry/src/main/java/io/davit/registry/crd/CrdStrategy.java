package io.davit.registry.crd;

import io.davit.builtin.rules.SemanticEquality;
import io.davit.cel.rule.DefinitionRules;
import io.davit.kinds.DeletionRules;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import io.davit.registry.meta.Conditions;
import io.davit.schema.crd.CrdRules;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The strategy for CustomResourceDefinition objects. */
public final class CrdStrategy implements Strategy, DeletionRules {

    private final Clock clock;

    public CrdStrategy(Clock clock) {
        this.clock = clock;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        CrdRules.applyDefaults(object);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        ObjectNode status = Json.object();
        status.putObject("acceptedNames").put("plural", "").put("kind", "");
        object.set("status", status);
        CrdRules.recordStorageVersion(object);
        Meta.of(object).generation(1);
    }

    @Override
    public void prepareForUpdate(ObjectNode object, ObjectNode old) {
        object.set("status", old.path("status").deepCopy());
        CrdRules.recordStorageVersion(object);
        if (!SemanticEquality.equal(object.get("spec"), old.get("spec"))) {
            Meta.of(object).generation(Meta.of(old).generation() + 1);
        }
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        errors.addAll(CrdRules.validateCreate(object, new DefinitionRules()));
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        errors.addAll(CrdRules.validateUpdate(object, old, new DefinitionRules()));
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        List<String> previous = old == null ? List.of() : CrdRules.warnings(old);
        CrdRules.warnings(object).stream()
                .filter(warning -> !previous.contains(warning))
                .forEach(warn);
    }

    @Override
    public List<String> checkName(String name, boolean prefix) {
        return prefix ? List.of() : Names.dns1123Subdomain(name);
    }

    @Override
    public void beforeDelete(ObjectNode object) {
        Meta meta = Meta.of(object);
        if (!meta.isTerminating() && !meta.finalizers().contains(CrdController.CLEANUP_FINALIZER)) {
            List<String> finalizers = new ArrayList<>(meta.finalizers());
            finalizers.add(CrdController.CLEANUP_FINALIZER);
            meta.finalizers(finalizers);
        }
    }

    @Override
    public boolean marksDeletedWithoutGracePeriod() {
        return true;
    }

    @Override
    public void markDeleted(ObjectNode object) {
        Conditions.set(
                object,
                "Terminating",
                true,
                "InstanceDeletionPending",
                "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon",
                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("status") ? new StatusStrategy() : null;
    }

    /** The strategy for the status subresource. */
    private final class StatusStrategy implements Strategy {

        @Override
        public void setDefaults(ObjectNode object) {
            CrdRules.applyDefaults(object);
        }

        @Override
        public void prepareForUpdate(ObjectNode object, ObjectNode old) {
            // upstream allows metadata changes here, contrary to its documentation and unlike most kinds
            object.set("spec", old.path("spec").deepCopy());
        }

        @Override
        public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
            errors.addAll(CrdRules.validateStatusUpdate(object));
        }

        @Override
        public List<String> checkName(String name, boolean prefix) {
            return CrdStrategy.this.checkName(name, prefix);
        }
    }
}
