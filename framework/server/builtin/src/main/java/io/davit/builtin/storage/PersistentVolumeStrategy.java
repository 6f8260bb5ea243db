package io.davit.builtin.storage;

import io.davit.builtin.kind.KindStrategy;
import io.davit.builtin.rules.Defaulting;
import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Names;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Defaults and validation for PersistentVolumes, whose volume source is immutable. */
final class PersistentVolumeStrategy extends KindStrategy {

    private static final String EXPAND_SECRET_REF_FIELD = "controllerExpandSecretRef";

    private static final Map<String, String> DEPRECATED_LABEL_REPLACEMENTS = Map.of(
            "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone",
            "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region",
            "beta.kubernetes.io/os", "kubernetes.io/os",
            "beta.kubernetes.io/arch", "kubernetes.io/arch",
            "beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type");

    private static final Map<String, String> DEPRECATED_SOURCE_WARNINGS = new TreeMap<>(Map.of(
            "cephfs", "deprecated in v1.28, non-functional in v1.31+",
            "flocker", "deprecated in v1.22, non-functional in v1.25+",
            "glusterfs", "deprecated in v1.25, non-functional in v1.26+",
            "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+",
            "quobyte", "deprecated in v1.22, non-functional in v1.25+",
            "rbd", "deprecated in v1.28, non-functional in v1.31+",
            "scaleIO", "deprecated in v1.16, non-functional in v1.22+",
            "storageos", "deprecated in v1.22, non-functional in v1.25+"));

    private final Clock clock;

    PersistentVolumeStrategy(Clock clock) {
        super(Names::dns1123Subdomain, Trait.STATUS);
        this.clock = clock;
    }

    @Override
    public void setDefaults(ObjectNode object) {
        PersistentVolumeDefaults.apply(Defaulting.ensureObject(object, "spec"));
        Defaulting.defaultStringIfEmpty(Defaulting.ensureObject(object, "status"), "phase", "Pending");
    }

    @Override
    protected ObjectNode newStatus() {
        return Json.object().put("phase", "Pending").put("lastPhaseTransitionTime", currentTimestamp());
    }

    @Override
    protected void beforeStatusUpdate(ObjectNode object, ObjectNode old) {
        Field now = Field.of(object).get("status");
        Field before = Field.of(old).get("status");
        Field time = now.get("lastPhaseTransitionTime");
        boolean timeUnchanged = time.isAbsent() || time.semanticallyEquals(before.get("lastPhaseTransitionTime"));
        if (timeUnchanged && !now.get("phase").semanticallyEquals(before.get("phase"))) {
            Defaulting.ensureObject(object, "status").put("lastPhaseTransitionTime", currentTimestamp());
        }
    }

    private String currentTimestamp() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    @Override
    public void validate(ObjectNode object, FieldErrors errors) {
        new PersistentVolumeRules(Field.of(object).get("spec"), false, FieldValidator.reportingTo(errors)).validate();
        requireCsiForAttributesClass(Field.of(object).get("spec"), errors);
    }

    private static void requireCsiForAttributesClass(Field spec, FieldErrors errors) {
        if (spec.get("volumeAttributesClassName").isPresent() && spec.get("csi").isAbsent()) {
            errors.required(spec.get("csi").path(), "has to be specified when using volumeAttributesClassName");
        }
    }

    @Override
    public void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Field now = Field.of(object).get("spec");
        Field before = Field.of(old).get("spec");
        // kube-apiserver validates the spec twice, and reports each error twice.
        for (int i = 0; i < 2; i++) {
            new PersistentVolumeRules(now, false, FieldValidator.reportingTo(errors)).validate();
            if (!now.get("volumeAttributesClassName").semanticallyEquals(before.get("volumeAttributesClassName"))) {
                requireCsiForAttributesClass(now, errors);
            }
        }
        validateSourceUpdate(now, before, errors);
        FieldValidator.reportingTo(errors)
                .validateImmutable(
                        now.get("volumeMode").withPath(FieldPath.of("volumeMode")), before.get("volumeMode"));
        Field affinity = now.get("nodeAffinity");
        boolean retained = before.get("nodeAffinity").isAbsent()
                || affinity.semanticallyEquals(before.get("nodeAffinity"))
                || affinity.semanticallyEquals(Field.of(replaceBetaLabels(before.get("nodeAffinity"))));
        if (!retained) {
            errors.invalid(
                    FieldPath.of("nodeAffinity"),
                    affinity.isAbsent() ? null : GoStructFormat.format("VolumeNodeAffinity", affinity.value()),
                    "field is immutable, except for updating from beta label to GA");
        }
        VolumeClasses.validatePvAttributesClassUpdate(now, before, errors);
    }

    private static void validateSourceUpdate(Field updated, Field before, FieldErrors errors) {
        JsonNode spec = updated.value().deepCopy();
        // The Secret for volume expansion may be added later.
        if (spec.path("csi") instanceof ObjectNode retained
                && before.get("csi", EXPAND_SECRET_REF_FIELD).isAbsent()
                && before.get("csi").isPresent()) {
            retained.remove(EXPAND_SECRET_REF_FIELD);
        }
        if (!PersistentVolumeSources.haveSameSource(Field.of(spec), before)) {
            String difference = GoStructFormat.diff("PersistentVolumeSource", before.value(), spec);
            errors.forbidden(
                    FieldPath.of("spec", "persistentvolumesource"),
                    "spec.persistentvolumesource is immutable after creation\n" + difference);
        }
    }

    private static ObjectNode replaceBetaLabels(Field affinity) {
        String text = Json.text(affinity.value());
        for (Map.Entry<String, String> label : DEPRECATED_LABEL_REPLACEMENTS.entrySet()) {
            text = text.replace("\"" + label.getKey() + "\"", "\"" + label.getValue() + "\"");
        }
        return Json.parse(text) instanceof ObjectNode object ? object : Json.object();
    }

    @Override
    public void addWarnings(ObjectNode object, @Nullable ObjectNode old, Consumer<String> warn) {
        VolumeClasses.addDeprecatedAnnotationWarnings(object, warn);
        Field spec = Field.of(object).get("spec");
        if (spec.get("persistentVolumeReclaimPolicy").textEquals("Recycle")) {
            warn.accept(
                    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended"
                            + " approach is to use dynamic provisioning.");
        }
        DEPRECATED_SOURCE_WARNINGS.forEach((source, since) -> {
            if (spec.get(source).isPresent()) {
                warn.accept(spec.get(source).path() + ": " + since);
            }
        });
        warnAboutDeprecatedLabels(spec.get("nodeAffinity", "required", "nodeSelectorTerms"), warn);
    }

    private static void warnAboutDeprecatedLabels(Field terms, Consumer<String> warn) {
        for (Field term : terms.items()) {
            for (Field expression : term.get("matchExpressions").items()) {
                String newer =
                        DEPRECATED_LABEL_REPLACEMENTS.get(expression.get("key").text());
                if (newer != null) {
                    String since = newer.startsWith("topology") || newer.startsWith("node.") ? "v1.17" : "v1.14";
                    warn.accept(expression.get("key").path() + ": "
                            + expression.get("key").text() + " is deprecated since " + since + "; use \"" + newer
                            + "\" instead");
                }
            }
        }
    }
}
