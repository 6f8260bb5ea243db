package io.davit.registry.meta;

import io.davit.kinds.MetadataChecks;
import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.Strategy;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.meta.Meta;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Validates the metadata of any object.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/">Objects in Kubernetes</a>
 */
public final class ObjectMetaValidation {

    /** The maximum total size of an object's annotations, in bytes. */
    private static final int MAX_ANNOTATIONS_BYTES = 256 * 1024;

    private static final FieldPath METADATA_PATH = FieldPath.of("metadata");
    private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

    private static final int MAX_MANAGER_LENGTH = 128;
    private static final int MAX_SUBRESOURCE_LENGTH = 256;

    private ObjectMetaValidation() {}

    public static void validate(
            ObjectNode object, ResourceDefinition definition, Strategy strategy, FieldErrors errors) {
        Meta meta = Meta.of(object);
        if (!meta.generateName().isEmpty()) {
            for (String problem : strategy.checkName(meta.generateName(), true)) {
                errors.invalid(METADATA_PATH.child("generateName"), meta.generateName(), problem);
            }
        }
        if (meta.name().isEmpty()) {
            errors.required(METADATA_PATH.child("name"), "name or generateName is required");
        } else {
            for (String problem : strategy.checkName(meta.name(), false)) {
                errors.invalid(METADATA_PATH.child("name"), meta.name(), problem);
            }
        }
        if (definition.namespaced()) {
            if (meta.namespace().isEmpty()) {
                errors.required(METADATA_PATH.child("namespace"), "");
            } else {
                for (String problem : Names.dns1123Label(meta.namespace())) {
                    errors.invalid(METADATA_PATH.child("namespace"), meta.namespace(), problem);
                }
            }
        } else if (!meta.namespace().isEmpty()) {
            errors.forbidden(METADATA_PATH.child("namespace"), "not allowed on this type");
        }
        if (meta.generation() < 0) {
            errors.invalid(METADATA_PATH.child("generation"), meta.generation(), "must be greater than or equal to 0");
        }
        validateCommonFieldsAndFinalizers(meta, errors);
        if (!definition.isCustomResource()) {
            validateBuiltInFinalizerNames(meta, errors);
        }
    }

    /**
     * Validates the immutable fields of an update. Like upstream, it validates metadata both generically and per kind,
     * so causes may be duplicated; only the message removes duplicates.
     */
    public static void validateUpdate(
            ObjectNode object, ObjectNode old, ResourceDefinition definition, Strategy strategy, FieldErrors errors) {
        Meta meta = Meta.of(object);
        MetadataChecks checks = definition.metadataChecks();
        addGenerateNameErrors(meta, Names.pathSegmentPrefix(meta.generateName()), errors);
        validateCommonFieldsAndFinalizers(meta, errors);
        for (int i = 0; i < checks.immutabilityCheckCount(); i++) {
            validateMetadataUpdate(object, old, errors);
        }
        for (int i = 0; i < checks.finalizerCheckCount() && !definition.isCustomResource(); i++) {
            validateBuiltInFinalizerNames(meta, errors);
        }
        for (int i = 0; i < checks.fullCheckCount(); i++) {
            addGenerateNameErrors(meta, strategy.checkName(meta.generateName(), true), errors);
            validateCommonFieldsAndFinalizers(meta, errors);
        }
    }

    /** Validates the metadata of a Scale. Its name and namespace are those of an existing object. */
    public static void validateScale(Meta meta, FieldErrors errors) {
        addGenerateNameErrors(meta, Names.dns1123Subdomain(meta.generateName() + "a"), errors);
        if (meta.generation() < 0) {
            errors.invalid(METADATA_PATH.child("generation"), meta.generation(), "must be greater than or equal to 0");
        }
        validateCommonFieldsAndFinalizers(meta, errors);
        validateBuiltInFinalizerNames(meta, errors);
    }

    private static void addGenerateNameErrors(Meta meta, List<String> problems, FieldErrors errors) {
        if (!meta.generateName().isEmpty()) {
            problems.forEach(
                    problem -> errors.invalid(METADATA_PATH.child("generateName"), meta.generateName(), problem));
        }
    }

    private static void validateCommonFieldsAndFinalizers(Meta meta, FieldErrors errors) {
        validateCommonFields(meta, errors);
        validateFinalizers(meta, errors);
    }

    /** Unparseable managed fields never reach validation, but manager names can still be too long. */
    private static void validateManagedFields(JsonNode managers, FieldErrors errors) {
        int at = 0;
        for (JsonNode manager : managers) {
            FieldPath path = METADATA_PATH.child("managedFields").index(at++);
            if (byteLength(manager.path("manager").asString("")) > MAX_MANAGER_LENGTH) {
                errors.tooLong(path.child("manager"), MAX_MANAGER_LENGTH);
            }
            if (byteLength(manager.path("subresource").asString("")) > MAX_SUBRESOURCE_LENGTH) {
                errors.tooLong(path.child("subresource"), MAX_SUBRESOURCE_LENGTH);
            }
        }
    }

    private static void validateCommonFields(Meta meta, FieldErrors errors) {
        validateLabels(meta.labels(), METADATA_PATH.child("labels"), errors);
        validateAnnotations(meta.annotations(), METADATA_PATH.child("annotations"), errors);
        validateOwnerReferences(meta.node().path("ownerReferences"), errors);
        validateManagedFields(meta.node().path("managedFields"), errors);
    }

    private static void validateMetadataUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        Meta meta = Meta.of(object);
        Meta before = Meta.of(old);
        if (before.isTerminating()) {
            List<String> added = new ArrayList<>(meta.finalizers());
            added.removeAll(before.finalizers());
            if (!added.isEmpty()) {
                String listed = added.stream()
                        .distinct()
                        .sorted()
                        .map(f -> "\"" + f + "\"")
                        .collect(Collectors.joining(", "));
                errors.forbidden(
                        METADATA_PATH.child("finalizers"),
                        "no new finalizers can be added if the object is being deleted, found new finalizers []string{"
                                + listed + "}");
            }
        }
        validateImmutable("name", meta, before, errors);
        validateImmutable("namespace", meta, before, errors);
        validateImmutable("uid", meta, before, errors);
        validateImmutable("deletionTimestamp", meta, before, errors);
        validateImmutable("deletionGracePeriodSeconds", meta, before, errors);
        if (meta.generation() < before.generation()) {
            errors.invalid(METADATA_PATH.child("generation"), meta.generation(), "must not be decremented");
        }
        validateCommonFields(meta, errors);
    }

    /** Validates label keys and values. */
    public static void validateLabels(Map<String, String> labels, FieldPath path, FieldErrors errors) {
        labels.forEach((key, value) -> {
            Labels.key(key).forEach(problem -> errors.invalid(path, key, problem));
            Labels.value(value).forEach(problem -> errors.invalid(path, value, problem));
        });
    }

    /** Validates annotation keys and the total size of the annotations. */
    public static void validateAnnotations(Map<String, String> annotations, FieldPath path, FieldErrors errors) {
        long size = 0;
        for (Map.Entry<String, String> each : annotations.entrySet()) {
            Labels.key(each.getKey().toLowerCase(Locale.ROOT))
                    .forEach(problem -> errors.invalid(path, each.getKey(), problem));
            size += byteLength(each.getKey()) + byteLength(each.getValue());
        }
        if (size > MAX_ANNOTATIONS_BYTES) {
            errors.tooLong(path, MAX_ANNOTATIONS_BYTES);
        }
    }

    private static void validateOwnerReferences(JsonNode owners, FieldErrors errors) {
        FieldPath path = METADATA_PATH.child("ownerReferences");
        String controller = "";
        for (JsonNode owner : owners) {
            validateOwnerReference(owner, path, errors);
            if (owner.path("controller").asBoolean(false)) {
                String existing = owner.path("kind").asString("") + "/"
                        + owner.path("name").asString("");
                if (controller.isEmpty()) {
                    controller = existing;
                } else {
                    errors.invalid(
                            path,
                            owners,
                            "Only one reference can have Controller set to true. Found \"true\" in references for "
                                    + controller + " and " + existing);
                }
            }
        }
    }

    private static void validateOwnerReference(JsonNode owner, FieldPath path, FieldErrors errors) {
        String apiVersion = owner.path("apiVersion").asString("");
        String kind = owner.path("kind").asString("");
        String version = apiVersion.substring(apiVersion.indexOf('/') + 1);
        if (version.isEmpty() || version.indexOf('/') >= 0) {
            errors.invalid(path.child("apiVersion"), apiVersion, "version must not be empty");
        }
        for (String field : List.of("kind", "name", "uid")) {
            if (owner.path(field).asString("").isEmpty()) {
                errors.invalid(path.child(field), owner.path(field).asString(""), "must not be empty");
            }
        }
        if (apiVersion.equals("v1") && kind.equals("Event")) {
            errors.invalid(path, owner, "/v1, Kind=Event is disallowed from being an owner");
        }
    }

    private static void validateFinalizers(Meta meta, FieldErrors errors) {
        FieldPath path = METADATA_PATH.child("finalizers");
        List<String> finalizers = meta.finalizers();
        for (String finalizer : finalizers) {
            Labels.key(finalizer).forEach(problem -> errors.invalid(path, finalizer, problem));
        }
        if (finalizers.contains("orphan") && finalizers.contains("foregroundDeletion")) {
            errors.invalid(
                    path, meta.node().path("finalizers"), "finalizer orphan and foregroundDeletion cannot be both set");
        }
    }

    /** Finalizers of built-in kinds must be domain-qualified or standard finalizers. */
    private static void validateBuiltInFinalizerNames(Meta meta, FieldErrors errors) {
        List<String> finalizers = meta.finalizers();
        for (int i = 0; i < finalizers.size(); i++) {
            String finalizer = finalizers.get(i);
            if (!finalizer.contains("/") && !STANDARD_FINALIZERS.contains(finalizer)) {
                errors.invalid(
                        METADATA_PATH.child("finalizers").index(i),
                        finalizer,
                        "name is neither a standard finalizer name nor is it fully qualified");
            }
        }
    }

    private static void validateImmutable(String field, Meta updated, Meta before, FieldErrors errors) {
        JsonNode value = updated.node().path(field);
        if (!value.equals(before.node().path(field))) {
            errors.invalid(
                    METADATA_PATH.child(field), value.isMissingNode() ? null : (Object) value, "field is immutable");
        }
    }

    private static int byteLength(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
