package io.davit.builtin.namespaces;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.kinds.DeletionRules;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults, validation and deletion behavior for Namespaces. In addition to {@code metadata.finalizers}, they have
 * {@code spec.finalizers}, which only the {@code finalize} subresource can change.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/">Namespaces</a>
 */
final class NamespaceStrategy extends KindStrategy implements DeletionRules {

    private static final String NAME_LABEL = "kubernetes.io/metadata.name";
    private static final String KUBERNETES_FINALIZER = "kubernetes";

    NamespaceStrategy() {
        super(Names::dns1123Label, Trait.STATUS);
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Meta meta = Meta.of(object);
        if (!meta.name().isEmpty()) {
            meta.label(NAME_LABEL, meta.name());
        }
        Defaulting.defaultStringIfEmpty(Defaulting.ensureObject(object, "status"), "phase", "Active");
    }

    @Override
    protected ObjectNode newStatus() {
        return Json.object().put("phase", "Active");
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        ObjectNode spec = Defaulting.ensureObject(object, "spec");
        List<String> finalizers = Field.of(spec).get("finalizers").strings();
        if (!finalizers.contains(KUBERNETES_FINALIZER)) {
            ArrayNode all = Json.array();
            finalizers.forEach(all::add);
            spec.set("finalizers", all.add(KUBERNETES_FINALIZER));
        }
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        Defaulting.copyField("spec", object, old);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field finalizers = Field.of(object).get("spec", "finalizers");
        finalizers.items().forEach(each -> validateFinalizer(each.withPath(finalizers.path()), errors));
    }

    static void validateFinalizer(Field finalizer, FieldErrors errors) {
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        boolean isStandard =
                List.of(KUBERNETES_FINALIZER, "orphan", "foregroundDeletion").contains(finalizer.text());
        fieldValidator.validateString(finalizer, Labels::key);
        if (!finalizer.text().contains("/") && !isStandard) {
            fieldValidator.reportInvalidString(
                    finalizer, "name is neither a standard finalizer name nor is it fully qualified");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        // Nothing but metadata can change here.
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        String phase = Field.of(object).get("status", "phase").text();
        boolean terminating = Meta.of(object).isTerminating();
        FieldPath path = FieldPath.of("status", "Phase");
        if (terminating && !phase.equals("Terminating")) {
            errors.invalid(path, phase, "may only be 'Terminating' if `deletionTimestamp` is not empty");
        } else if (!terminating && !phase.equals("Active")) {
            errors.invalid(path, phase, "may only be 'Active' if `deletionTimestamp` is empty");
        }
    }

    @Override
    public boolean shouldDeleteDuringUpdate(ObjectNode object) {
        return Field.of(object).get("spec", "finalizers").size() == 0;
    }

    @Override
    public boolean marksDeletedWithoutGracePeriod() {
        return true;
    }

    @Override
    public void markDeleted(ObjectNode object) {
        Defaulting.ensureObject(object, "status").put("phase", "Terminating");
    }

    @Override
    public @Nullable Strategy subresource(String name) {
        return name.equals("finalize") ? new NamespaceFinalizeStrategy(this) : super.subresource(name);
    }
}
