package io.davit.builtin.batch;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.pods.AlphaFields;
import io.davit.builtin.pods.PodSpecPrinter;
import io.davit.builtin.pods.PodWarnings;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.builtin.rules.SemanticEquality;
import io.davit.kinds.DeletionRules;
import io.davit.kinds.FirstUpdateStrategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Names;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults, validation and deletion behavior for Jobs. */
final class JobStrategy extends KindStrategy implements FirstUpdateStrategy, DeletionRules {

    JobStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS, Trait.GENERATION);
    }

    @Override
    public void setDefaults(ObjectNode job) {
        JobDefaults.apply(job);
    }

    @Override
    protected void beforeCreate(ObjectNode job) {
        GeneratedSelector.applyTo(job);
        AlphaFields.dropFromTemplate(job, null);
    }

    @Override
    protected void beforeUpdate(ObjectNode job, ObjectNode old) {
        AlphaFields.dropFromTemplate(job, old);
    }

    /** Returns whether the Job's labels were generated from its template. */
    @Override
    public boolean requiresWriteOnFirstUpdate(ObjectNode created) {
        return GeneratedSelector.hasOnlyGeneratedLabels(created);
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode job, ObjectNode old) {
        JobDefaults.setDefaultLabels(job, Defaulting.ensureObject(job, "spec"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        GeneratedSelector.validateGeneratedSelector(object, fieldValidator);
        JobSpecRules.validateSpec(spec, fieldValidator);
        Field completions = spec.get("completions");
        if (spec.get("completionMode").textEquals("Indexed") && completions.longValue() > 0) {
            String name = Meta.of(object).name();
            String last = name + "-" + (completions.longValue() - 1);
            if (!Names.dns1123Label(last).isEmpty()) {
                errors.invalid(
                        Field.of(object).get("metadata").get("name").path(),
                        name,
                        "will not able to create pod with invalid DNS label: " + last);
            }
        }
    }

    /** Validates the spec twice and reports its errors twice, as kube-apiserver does. */
    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        Field spec = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        validate(object, errors);
        FieldErrors templateErrors = new FieldErrors();
        JobSpecRules.validateSpec(spec, FieldValidator.reportingTo(templateErrors));
        errors.addAll(templateErrors.causes());
        validateCompletionsUpdate(spec, before, fieldValidator);
        fieldValidator.validateImmutable(spec.get("selector"), before.get("selector"));
        validateTemplateUpdate(spec.get("template"), Field.of(old), fieldValidator);
        fieldValidator.validateImmutable(spec.get("completionMode"), before.get("completionMode"));
        validateImmutable(spec.get("podFailurePolicy"), before.get("podFailurePolicy"), "PodFailurePolicy", errors);
        fieldValidator.validateImmutable(spec.get("backoffLimitPerIndex"), before.get("backoffLimitPerIndex"));
        fieldValidator.validateImmutable(spec.get("managedBy"), before.get("managedBy"));
        validateImmutable(spec.get("successPolicy"), before.get("successPolicy"), "SuccessPolicy", errors);
    }

    private static void validateImmutable(Field updated, Field before, String type, FieldErrors errors) {
        if (!updated.semanticallyEquals(before)) {
            JsonNode badValue = updated.isAbsent() ? null : GoStructFormat.format(type, updated.value());
            errors.invalid(updated.path(), badValue, "field is immutable");
        }
    }

    /** Allows {@code completions} to change only for an Indexed Job, and only together with {@code parallelism}. */
    private static void validateCompletionsUpdate(Field spec, Field before, FieldValidator fieldValidator) {
        Field now = spec.get("completions");
        if (!spec.get("completionMode").textEquals("Indexed")) {
            fieldValidator.validateImmutable(now, before.get("completions"));
        } else if (!now.semanticallyEquals(before.get("completions"))
                && now.isPresent()
                && now.longValue() != spec.get("parallelism").longValue()) {
            fieldValidator.invalid(now, "can only be modified in tandem with spec.parallelism");
        }
    }

    /**
     * Validates a template update. Scheduling directives and resources may change while the Job is suspended and has
     * not started.
     */
    private static void validateTemplateUpdate(Field template, Field old, FieldValidator fieldValidator) {
        Field before = old.get("spec").get("template");
        boolean suspendedAndNotStarted = old.get("spec").get("suspend").isTrue()
                && old.get("status").get("startTime").isAbsent();
        if (!suspendedAndNotStarted) {
            if (!template.semanticallyEquals(before)) {
                fieldValidator
                        .errors()
                        .invalid(
                                template.path(), PodSpecPrinter.formatTemplate(template.value()), "field is immutable");
            }
            return;
        }
        ObjectNode allowed =
                before.get("spec").objectOrNull() instanceof ObjectNode spec ? spec.deepCopy() : Json.object();
        ObjectNode now = template.get("spec").objectOrNull();
        for (String field : List.of("nodeSelector", "tolerations", "schedulingGates")) {
            Defaulting.copyField(field, allowed, now);
        }
        copyNodeAffinity(allowed, template.get("spec").get("affinity"));
        copyContainerResources(allowed, now);
        if (!SemanticEquality.equal(allowed, now)) {
            fieldValidator
                    .errors()
                    .invalid(
                            template.get("spec").path(),
                            PodSpecPrinter.formatSpec(template.get("spec").value()),
                            "field is immutable");
        }
    }

    private static void copyNodeAffinity(ObjectNode allowed, Field affinity) {
        ObjectNode old = Defaulting.objectOrNull(allowed, "affinity");
        if (old == null && affinity.get("nodeAffinity").isAbsent()) {
            return;
        }
        ObjectNode changed = Defaulting.ensureObject(allowed, "affinity");
        Defaulting.copyField("nodeAffinity", changed, affinity.objectOrNull());
        if (changed.isEmpty() && affinity.isAbsent()) {
            allowed.remove("affinity");
        }
    }

    private static void copyContainerResources(ObjectNode allowed, @Nullable ObjectNode updated) {
        for (String list : List.of("containers", "initContainers")) {
            List<ObjectNode> allowedItems = Defaulting.objectsInList(allowed, list);
            List<ObjectNode> updatedItems = Defaulting.objectsInList(updated, list);
            for (int i = 0; i < Math.min(allowedItems.size(), updatedItems.size()); i++) {
                Defaulting.copyField("resources", allowedItems.get(i), updatedItems.get(i));
            }
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        JobStatusRules.validateStatusUpdate(Field.of(object), Field.of(old), FieldValidator.reportingTo(errors));
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        Field spec = Field.of(object).get("spec");
        if (old == null) {
            JobWarnings.addNameWarnings(object, warn);
        }
        JobWarnings.addSpecWarnings(spec, warn);
        if (old == null || Meta.of(object).generation() != Meta.of(old).generation()) {
            PodWarnings.addTemplateWarnings(spec.get("template"), warn);
        }
    }

    @Override
    public boolean orphansByDefault() {
        return true;
    }

    @Override
    public String defaultDeletionWarning() {
        return "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or"
                + " set propagationPolicy=Orphan to suppress this warning";
    }
}
