package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldErrors;
import io.davit.model.name.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates a pod's volumes: each needs a unique name and exactly one source.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/volumes/">Volumes</a>
 */
final class VolumeRules {

    private static final String MULTIPLE_TYPES_MESSAGE = "may not specify more than 1 volume type";
    private static final int MAX_ISCSI_NAME_LENGTH = 64;

    /** The volume types, in the order in which Kubernetes validates them. */
    private static final List<String> VOLUME_TYPES = List.of(
            "emptyDir",
            "hostPath",
            "gitRepo",
            "gcePersistentDisk",
            "awsElasticBlockStore",
            "secret",
            "nfs",
            "iscsi",
            "glusterfs",
            "flocker",
            "persistentVolumeClaim",
            "rbd",
            "cinder",
            "cephfs",
            "quobyte",
            "downwardAPI",
            "fc",
            "flexVolume",
            "configMap",
            "azureFile",
            "vsphereVolume",
            "photonPersistentDisk",
            "portworxVolume",
            "azureDisk",
            "storageos",
            "projected",
            "scaleIO",
            "csi",
            "ephemeral",
            "image");

    /** The spellings that Kubernetes uses in the error for a second volume source. */
    private static final Map<String, String> TYPE_NAMES_IN_ERRORS =
            Map.of("cephfs", "cephFS", "downwardAPI", "downwarAPI");

    private VolumeRules() {}

    /**
     * Validates the volumes and returns the valid ones by name. Mounts of invalid volumes are reported as not found.
     */
    static Map<String, Field> validate(Field volumes, boolean isPod, String podName, FieldValidator fieldValidator) {
        Set<String> names = new HashSet<>();
        Set<String> ephemeralClaimNames = new HashSet<>();
        if (!podName.isEmpty()) {
            volumes.items().stream()
                    .filter(volume -> volume.get("ephemeral").isPresent())
                    .forEach(volume -> ephemeralClaimNames.add(
                            podName + "-" + volume.get("name").text()));
        }
        Map<String, Field> valid = new HashMap<>();
        for (Field volume : volumes.items()) {
            FieldErrors volumeErrors = new FieldErrors();
            FieldValidator volumeValidator = FieldValidator.reportingTo(volumeErrors);
            Field name = volume.get("name");
            validateSource(volume, isPod, podName, volumeValidator);
            volumeValidator.validateRequiredString(name, Names::dns1123Label);
            if (names.contains(name.text())) {
                volumeErrors.duplicate(name.path(), name.text());
            }
            if (volumeErrors.isEmpty()) {
                names.add(name.text());
                valid.put(name.text(), volume);
            }
            fieldValidator.errors().addAll(volumeErrors.causes());
            Field claim = volume.get("persistentVolumeClaim").get("claimName");
            if (claim.isPresent() && ephemeralClaimNames.contains(claim.text())) {
                fieldValidator.invalid(claim, "must not reference a PVC that gets created for an ephemeral volume");
            }
        }
        return valid;
    }

    private static void validateSource(Field volume, boolean isPod, String podName, FieldValidator fieldValidator) {
        int sources = 0;
        for (String type : VOLUME_TYPES) {
            Field source = volume.get(type);
            if (source.isAbsent()) {
                continue;
            }
            sources++;
            if (sources > 1) {
                fieldValidator
                        .errors()
                        .forbidden(
                                volume.path().child(TYPE_NAMES_IN_ERRORS.getOrDefault(type, type)),
                                MULTIPLE_TYPES_MESSAGE);
            } else {
                validate(type, source, isPod, fieldValidator);
                if (type.equals("ephemeral")) {
                    validateEphemeralPvcName(volume, podName, fieldValidator);
                }
            }
            if (type.equals("iscsi")) {
                validateIscsiName(volume, source, fieldValidator);
            }
        }
        if (sources == 0) {
            fieldValidator.required(volume, "must specify a volume type");
        }
    }

    private static void validateEphemeralPvcName(Field volume, String podName, FieldValidator fieldValidator) {
        Field name = volume.get("name");
        if (podName.isEmpty() || name.text().isEmpty()) {
            return;
        }
        String claim = podName + "-" + name.text();
        for (String problem : Names.dns1123Subdomain(claim)) {
            fieldValidator.invalid(name, "PVC name \"" + claim + "\": " + problem);
        }
    }

    private static void validateIscsiName(Field volume, Field source, FieldValidator fieldValidator) {
        int length = volume.get("name").text().length()
                + 1
                + source.get("targetPortal").text().length();
        if (source.get("initiatorName").isPresent() && length > MAX_ISCSI_NAME_LENGTH) {
            fieldValidator.invalid(
                    volume.get("name"),
                    "Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if"
                            + " iscsi.initiatorName is specified.");
        }
    }

    private static void validate(String type, Field source, boolean isPod, FieldValidator fieldValidator) {
        switch (type) {
            case "emptyDir" -> validateEmptyDir(source, fieldValidator);
            case "secret" -> {
                fieldValidator.requireNonEmpty(source.get("secretName"));
                validateDefaultModeAndItems(source, fieldValidator);
            }
            case "configMap" -> {
                fieldValidator.requireNonEmpty(source.get("name"));
                validateDefaultModeAndItems(source, fieldValidator);
            }
            case "persistentVolumeClaim" -> fieldValidator.requireNonEmpty(source.get("claimName"));
            case "downwardAPI" -> {
                PodFieldChecks.validateFileMode(source.get("defaultMode"), fieldValidator);
                ProjectedVolumeRules.validateDownwardApiFiles(source, fieldValidator);
            }
            case "projected" -> ProjectedVolumeRules.validateProjectedVolume(source, fieldValidator);
            case "csi" -> validateCsi(source, fieldValidator);
            case "ephemeral" -> validateEphemeral(source, fieldValidator);
            case "image" -> {
                if (isPod) {
                    fieldValidator.requireNonEmpty(source.get("reference"));
                }
                PodFieldChecks.validatePullPolicy(source.get("pullPolicy"), fieldValidator);
            }
            default -> VolumeSourceRules.forPod(fieldValidator).validateSource(type, source);
        }
    }

    private static void validateEmptyDir(Field source, FieldValidator fieldValidator) {
        Field limit = source.get("sizeLimit");
        if (limit.quantity().signum() < 0) {
            fieldValidator.forbidden(limit, "SizeLimit field must be a valid resource quantity");
        }
    }

    private static void validateDefaultModeAndItems(Field source, FieldValidator fieldValidator) {
        PodFieldChecks.validateFileMode(source.get("defaultMode"), fieldValidator);
        source.get("items").items().forEach(item -> validateKeyToPath(item, fieldValidator));
    }

    static void validateKeyToPath(Field item, FieldValidator fieldValidator) {
        fieldValidator.requireNonEmpty(item.get("key"));
        fieldValidator.requireNonEmpty(item.get("path"));
        PodFieldChecks.validateLocalNonReservedPath(item.get("path"), fieldValidator);
        PodFieldChecks.validateFileMode(item.get("mode"), fieldValidator);
    }

    private static void validateCsi(Field source, FieldValidator fieldValidator) {
        Field driver = source.get("driver");
        if (fieldValidator.requireNonEmpty(driver)) {
            if (driver.text().length() > Names.LABEL_MAX) {
                fieldValidator.errors().tooLong(driver.path(), Names.LABEL_MAX);
            }
            String lower = driver.text().toLowerCase(java.util.Locale.ROOT);
            for (String problem : Names.dns1123Subdomain(lower)) {
                fieldValidator.invalid(driver, problem);
            }
        }
        Field secret = source.get("nodePublishSecretRef");
        if (secret.isPresent()) {
            fieldValidator.requireNonEmpty(secret.get("name"));
        }
    }

    private static void validateEphemeral(Field source, FieldValidator fieldValidator) {
        Field template = source.get("volumeClaimTemplate");
        if (template.isAbsent()) {
            fieldValidator.required(template);
            return;
        }
        VolumeClaimTemplateRules.validateMetadata(template.get("metadata"), fieldValidator);
        VolumeClaimTemplateRules.validateSpec(template.get("spec"), fieldValidator);
    }
}
