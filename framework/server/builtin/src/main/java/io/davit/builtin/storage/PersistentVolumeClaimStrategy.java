package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.kinds.FirstUpdateStrategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import io.davit.model.quantity.Quantity;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Defaults and validation for PersistentVolumeClaims. Only the requested size, the volume name and the attributes class
 * can change after creation.
 */
final class PersistentVolumeClaimStrategy extends KindStrategy implements FirstUpdateStrategy {

    private static final String IMMUTABLE_MESSAGE =
            "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n";
    private static final List<String> RESIZE_STATUSES = List.of(
            "ControllerResizeInProgress",
            "ControllerResizeInfeasible",
            "NodeResizeInProgress",
            "NodeResizeInfeasible",
            "NodeResizePending");

    PersistentVolumeClaimStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS);
    }

    /** The first update stores a PVC differently than its creation did. */
    @Override
    public boolean requiresWriteOnFirstUpdate(ObjectNode created) {
        return true;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        Defaulting.defaultStringIfAbsent(Defaulting.ensureObject(object, "spec"), "volumeMode", "Filesystem");
        Defaulting.defaultStringIfEmpty(Defaulting.ensureObject(object, "status"), "phase", "Pending");
    }

    @Override
    protected ObjectNode newStatus() {
        return Json.object().put("phase", "Pending");
    }

    @Override
    protected void beforeCreate(ObjectNode object) {
        PvcDataSources.normalize(Defaulting.ensureObject(object, "spec"), null);
    }

    @Override
    protected void beforeUpdate(ObjectNode object, ObjectNode old) {
        PvcDataSources.normalize(Defaulting.ensureObject(object, "spec"), Defaulting.objectOrNull(old, "spec"));
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        validateSpec(Field.of(object).get("spec"), FieldValidator.reportingTo(errors));
    }

    /** Validates a PVC spec, in a PVC or in a template. */
    static void validateSpec(Field spec, FieldValidator fieldValidator) {
        Field modes = spec.get("accessModes");
        if (modes.size() == 0) {
            fieldValidator.required(modes, "at least 1 access mode is required");
        }
        fieldValidator.validateLabelSelector(spec.get("selector"));
        StorageRules.validateAccessModes(modes, fieldValidator);
        Field size = spec.get("resources", "requests", "storage");
        FieldPath path = spec.get("resources").path().key("storage");
        if (size.isAbsent()) {
            fieldValidator.errors().required(path, "");
        } else {
            fieldValidator.validatePositiveQuantity(size.withPath(path));
        }
        StorageRules.validateClassName(spec.get("storageClassName"), fieldValidator);
        StorageRules.validateVolumeMode(spec.get("volumeMode"), fieldValidator);
        PvcDataSources.validate(spec, fieldValidator);
        StorageRules.validateClassName(spec.get("volumeAttributesClassName"), fieldValidator);
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        validate(object, errors);
        Field now = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        validateClassAnnotation(object, old, errors);
        ObjectNode spec = Defaulting.ensureObject(object.deepCopy(), "spec");
        ObjectNode previous = Defaulting.ensureObject(old.deepCopy(), "spec");
        if (before.get("volumeName").isZeroValue()) {
            Defaulting.copyField("volumeName", previous, spec);
        }
        if (before.get("storageClassName").isAbsent()
                && Field.of(old)
                        .get("metadata", "annotations", VolumeClasses.STORAGE_CLASS_ANNOTATION)
                        .isAbsent()) {
            // A PVC without a storage class may be assigned one.
            Defaulting.copyField("storageClassName", previous, spec);
        }
        ObjectNode requests = Defaulting.objectOrNull(Defaulting.objectOrNull(spec, "resources"), "requests");
        boolean bound = Field.of(object).get("status", "phase").textEquals("Bound");
        if (bound && requests != null) {
            Defaulting.copyField(
                    "storage",
                    requests,
                    Defaulting.objectOrNull(Defaulting.objectOrNull(previous, "resources"), "requests"));
        }
        if (bound) {
            Defaulting.copyField("volumeAttributesClassName", spec, previous);
        }
        if (!Field.of(spec).semanticallyEquals(Field.of(previous))) {
            String difference = GoStructFormat.diff("PersistentVolumeClaimSpec", previous, spec);
            errors.forbidden(FieldPath.of("spec"), IMMUTABLE_MESSAGE + difference);
        }
        validateResize(object, old, errors);
        FieldValidator.reportingTo(errors)
                .validateImmutable(
                        now.get("volumeMode").withPath(FieldPath.of("volumeMode")), before.get("volumeMode"));
        VolumeClasses.validatePvcAttributesClassUpdate(now, Field.of(old), errors);
    }

    private static void validateClassAnnotation(ObjectNode object, ObjectNode old, FieldErrors errors) {
        FieldPath path = FieldPath.of("metadata", "annotations").key(VolumeClasses.STORAGE_CLASS_ANNOTATION);
        Field now = Field.of(object).get("metadata", "annotations", VolumeClasses.STORAGE_CLASS_ANNOTATION);
        Field before = Field.of(old).get("metadata", "annotations", VolumeClasses.STORAGE_CLASS_ANNOTATION);
        if (!now.text().equals(before.text())) {
            errors.invalid(path, now.text(), "field is immutable");
        }
    }

    private static void validateResize(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field field = Field.of(object).get("spec", "resources", "requests", "storage");
        Quantity before =
                Field.of(old).get("spec", "resources", "requests", "storage").quantity();
        Quantity capacity = Field.of(old).get("status", "capacity", "storage").quantity();
        if (field.quantity().compareTo(before) < 0 && field.quantity().compareTo(capacity) <= 0) {
            errors.forbidden(field.path(), "field can not be less than status.capacity");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        status.get("capacity")
                .entries()
                .forEach(entry -> StorageRules.validateNonNegativeQuantity(entry.value(), fieldValidator));
        Field statuses = status.get("allocatedResourceStatuses");
        for (Field.Entry entry : statuses.entries()) {
            validateResourceName(statuses, entry.key(), fieldValidator);
            if (!RESIZE_STATUSES.contains(entry.value().text())) {
                errors.notSupported(statuses.path(), entry.key(), RESIZE_STATUSES);
            }
        }
        Field amounts = status.get("allocatedResources");
        for (Field.Entry entry : amounts.entries()) {
            if (validateResourceName(amounts, entry.key(), fieldValidator)) {
                StorageRules.validateNonNegativeQuantity(entry.value(), fieldValidator);
            }
        }
    }

    private static boolean validateResourceName(Field map, String name, FieldValidator fieldValidator) {
        if (!name.contains("/") && !name.equals("storage")) {
            fieldValidator.errors().notSupported(map.path(), name, List.of("storage"));
            return false;
        }
        List<String> problems = Labels.key(name);
        problems.forEach(each -> fieldValidator.errors().invalid(map.path(), name, each));
        return problems.isEmpty();
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        VolumeClasses.addDeprecatedAnnotationWarnings(object, warn);
        for (String list : List.of("requests", "limits")) {
            Field size = Field.of(object).get("spec", "resources", list).getMapValue("storage");
            if (size.isPresent() && !size.quantity().isWhole()) {
                warn.accept(size.path() + ": fractional byte value \"" + size.quantity()
                        + "\" is invalid, must be an integer");
            }
        }
    }
}
