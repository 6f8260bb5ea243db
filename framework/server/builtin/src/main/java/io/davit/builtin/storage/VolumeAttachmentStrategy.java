package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.Rules;
import io.davit.builtin.rules.Shown;
import io.davit.model.error.FieldErrors;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Validation for VolumeAttachments, whose spec is immutable. */
final class VolumeAttachmentStrategy extends KindStrategy {

    private static final String ONE = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
    private static final int LONGEST_MESSAGE = 1024;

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
        Rules rules = Rules.into(errors);
        StorageRules.driverName(spec.get("attacher"), rules);
        source(spec.get("source"), rules);
        rules.text(spec.get("nodeName"), Names::dns1123Subdomain);
        status(Field.of(object).get("status"), rules);
        Field volume = spec.get("source", "persistentVolumeName");
        if (volume.isPresent()) {
            rules.text(volume, Names::dns1123Subdomain);
        }
    }

    private static void source(Field source, Rules rules) {
        Field name = source.get("persistentVolumeName");
        Field inline = source.get("inlineVolumeSpec");
        if (name.isPresent() && inline.isPresent()) {
            rules.forbidden(source, ONE);
        } else if (name.isAbsent() && inline.isAbsent()) {
            rules.required(source, ONE);
        } else if (name.isPresent()) {
            if (name.isZero()) {
                rules.required(name, "must specify non empty persistentVolumeName");
            }
        } else {
            new PersistentVolumeRules(inline, true, rules).check();
        }
    }

    private static void status(Field status, Rules rules) {
        StorageRules.sizedMap(status.get("attachmentMetadata"), rules);
        for (String error : List.of("attachError", "detachError")) {
            rules.tooLong(status.get(error, "message"), LONGEST_MESSAGE);
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        Rules rules = Rules.into(errors);
        rules.needed(now.get("attacher"));
        source(now.get("source"), rules);
        rules.text(now.get("nodeName"), Names::dns1123Subdomain);
        if (!now.same(Field.of(old).get("spec"))) {
            errors.invalid(now.path(), Shown.of("VolumeAttachmentSpec", now.value()), "field is immutable");
        }
    }

    @Override
    protected void validateStatus(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field status = Field.of(object).get("status");
        Rules rules = Rules.into(errors);
        status(status, rules);
        for (String error : List.of("attachError", "detachError")) {
            Field code = status.get(error, "errorCode");
            if (code.number() < 0 && !code.same(Field.of(old).get("status", error, "errorCode"))) {
                rules.invalid(code, "must be between 0 and " + Integer.MAX_VALUE + ", inclusive");
            }
        }
    }
}
