package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for VolumeAttachments, whose spec is immutable. */
final class VolumeAttachmentStrategy extends KindStrategy {

    private static final String EXACTLY_ONE_SOURCE_MESSAGE =
            "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
    private static final int MAX_MESSAGE_LENGTH = 1024;

    VolumeAttachmentStrategy() {
        super(Names::dns1123Subdomain, Trait.STATUS_ONLY);
    }

    @Override
    protected ObjectNode newStatus() {
        return Json.object().put("attached", false);
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        Field spec = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        StorageRules.validateDriverName(spec.get("attacher"), fieldValidator);
        validateSource(spec.get("source"), fieldValidator);
        fieldValidator.validateString(spec.get("nodeName"), Names::dns1123Subdomain);
        validateStatusFields(Field.of(object).get("status"), fieldValidator);
        Field volume = spec.get("source", "persistentVolumeName");
        if (volume.isPresent()) {
            fieldValidator.validateString(volume, Names::dns1123Subdomain);
        }
    }

    private static void validateSource(Field source, FieldValidator fieldValidator) {
        Field name = source.get("persistentVolumeName");
        Field inline = source.get("inlineVolumeSpec");
        if (name.isPresent() && inline.isPresent()) {
            fieldValidator.forbidden(source, EXACTLY_ONE_SOURCE_MESSAGE);
        } else if (name.isAbsent() && inline.isAbsent()) {
            fieldValidator.required(source, EXACTLY_ONE_SOURCE_MESSAGE);
        } else if (name.isPresent()) {
            if (name.isZeroValue()) {
                fieldValidator.required(name, "must specify non empty persistentVolumeName");
            }
        } else {
            new PersistentVolumeRules(inline, true, fieldValidator).validate();
        }
    }

    private static void validateStatusFields(Field status, FieldValidator fieldValidator) {
        StorageRules.validateMapKeysAndSize(status.get("attachmentMetadata"), fieldValidator);
        for (String error : List.of("attachError", "detachError")) {
            fieldValidator.validateMaxLength(status.get(error, "message"), MAX_MESSAGE_LENGTH);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        fieldValidator.requireNonEmpty(now.get("attacher"));
        validateSource(now.get("source"), fieldValidator);
        fieldValidator.validateString(now.get("nodeName"), Names::dns1123Subdomain);
        if (!now.semanticallyEquals(Field.of(old).get("spec"))) {
            errors.invalid(
                    now.path(), GoStructFormat.format("VolumeAttachmentSpec", now.value()), "field is immutable");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        FieldValidator fieldValidator = FieldValidator.reportingTo(errors);
        validateStatusFields(status, fieldValidator);
        for (String error : List.of("attachError", "detachError")) {
            Field code = status.get(error, "errorCode");
            if (code.longValue() < 0 && !code.semanticallyEquals(Field.of(old).get("status", error, "errorCode"))) {
                fieldValidator.invalid(code, "must be between 0 and " + Integer.MAX_VALUE + ", inclusive");
            }
        }
    }
}
