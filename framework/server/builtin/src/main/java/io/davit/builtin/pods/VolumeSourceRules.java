package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Names;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Validates the volume sources that pods and PersistentVolumes share, most of which are legacy in-tree drivers. */
public final class VolumeSourceRules {

    private static final Pattern ISCSI_IQN_PATTERN =
            Pattern.compile("iqn\\.\\d{4}-\\d{2}\\.([\\p{Alnum}\\-.]+)(:[^,;*&$|\\s]+)$");
    private static final Pattern ISCSI_EUI_PATTERN = Pattern.compile("^eui.\\p{Alnum}{16}$");
    private static final Pattern ISCSI_NAA_PATTERN = Pattern.compile("^naa.\\p{Alnum}{32}$");
    private static final String AZURE_MANAGED_DISK_URI_FORMAT =
            "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}";
    private static final String AZURE_BLOB_DISK_URI_FORMAT =
            "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd";

    private final boolean isPersistentVolume;
    private final FieldValidator fieldValidator;

    private VolumeSourceRules(boolean isPersistentVolume, FieldValidator fieldValidator) {
        this.isPersistentVolume = isPersistentVolume;
        this.fieldValidator = fieldValidator;
    }

    /** Creates the validator for pod volumes, whose Secrets are in the pod's namespace. */
    static VolumeSourceRules forPod(FieldValidator fieldValidator) {
        return new VolumeSourceRules(false, fieldValidator);
    }

    /**
     * Creates the validator for PersistentVolumes, which are cluster-scoped, so their Secret references need a
     * namespace.
     */
    public static VolumeSourceRules forPersistentVolume(FieldValidator fieldValidator) {
        return new VolumeSourceRules(true, fieldValidator);
    }

    /**
     * @param type the name of the field that holds {@code source}
     */
    public void validateSource(String type, Field source) {
        switch (type) {
            case "hostPath" -> validateHostPath(source);
            case "gitRepo" -> {
                fieldValidator.requireNonEmpty(source.get("repository"));
                PodFieldChecks.validateRelativePath(source.get("directory"), fieldValidator);
            }
            case "gcePersistentDisk" ->
                validateDiskIdAndPartition(
                        source.withPath(replaceLastPathSegment(source, type, "persistentDisk")), "pdName");
            case "awsElasticBlockStore" -> validateDiskIdAndPartition(source, "volumeID");
            case "nfs" -> {
                requireFields(source, "server", "path");
                if (!source.get("path").text().startsWith("/")) {
                    fieldValidator.reportInvalidString(source.get("path"), "must be an absolute path");
                }
            }
            case "iscsi" -> validateIscsi(source);
            case "glusterfs" -> validateGlusterfs(source);
            case "flocker" -> validateFlocker(source);
            case "rbd" -> {
                requireNonEmptyList(source.get("monitors"));
                fieldValidator.requireNonEmpty(source.get("image"));
            }
            case "cinder" -> {
                fieldValidator.requireNonEmpty(source.get("volumeID"));
                validateSecretRef(source);
            }
            case "cephfs" -> requireNonEmptyList(source.get("monitors"));
            case "quobyte" -> validateQuobyte(source);
            case "fc" -> validateFibreChannel(source);
            case "flexVolume" -> validateFlexVolume(source);
            case "azureFile" -> validateAzureFile(source);
            case "vsphereVolume" -> fieldValidator.requireNonEmpty(source.get("volumePath"));
            case "photonPersistentDisk" -> fieldValidator.requireNonEmpty(source.get("pdID"));
            case "portworxVolume" -> fieldValidator.requireNonEmpty(source.get("volumeID"));
            case "azureDisk" -> validateAzureDisk(source);
            case "storageos" -> validateStorageOs(source);
            case "scaleIO" -> requireFields(source, "gateway", "system", "volumeName");
            default -> throw new IllegalArgumentException("no rules for volumes of type " + type);
        }
    }

    private void requireFields(Field source, String... fields) {
        for (String field : fields) {
            fieldValidator.requireNonEmpty(source.get(field));
        }
    }

    private void requireNonEmptyList(Field list) {
        if (list.size() == 0) {
            fieldValidator.required(list);
        }
    }

    private static FieldPath replaceLastPathSegment(Field source, String name, String other) {
        String path = source.path().toString();
        return FieldPath.of(path.substring(0, path.length() - name.length()) + other);
    }

    private void validateDiskIdAndPartition(Field source, String id) {
        fieldValidator.requireNonEmpty(source.get(id));
        Field partition = source.get("partition");
        if (partition.longValue() < 0 || partition.longValue() > 255) {
            fieldValidator.invalid(partition, PodFieldChecks.rangeMessage(1, 255));
        }
    }

    private void validateSecretRef(Field source) {
        Field secret = source.get("secretRef");
        if (secret.isPresent()) {
            fieldValidator.requireNonEmpty(secret.get("name"));
            if (isPersistentVolume) {
                fieldValidator.requireNonEmpty(secret.get("namespace"));
            }
        }
    }

    private void validateHostPath(Field source) {
        if (!fieldValidator.requireNonEmpty(source.get("path"))) {
            return;
        }
        PodFieldChecks.validateNoBacksteps(
                source.get("path"), source.get("path").text(), fieldValidator);
        PodFieldChecks.validateOneOfIfSet(
                source.get("type"),
                fieldValidator,
                "",
                "BlockDevice",
                "CharDevice",
                "Directory",
                "DirectoryOrCreate",
                "File",
                "FileOrCreate",
                "Socket");
    }

    private void validateGlusterfs(Field source) {
        requireFields(source, "endpoints", "path");
        Field namespace = source.get("endpointsNamespace");
        if (isPersistentVolume && namespace.isPresent()) {
            if (namespace.text().isEmpty()) {
                fieldValidator.invalid(namespace, "if the endpointnamespace is set, it must be a valid namespace name");
            } else {
                fieldValidator.validateString(namespace, Names::dns1123Label);
            }
        }
    }

    private void validateAzureFile(Field source) {
        requireFields(source, "secretName", "shareName");
        if (isPersistentVolume && source.get("secretNamespace").isPresent()) {
            fieldValidator.requireNonEmpty(source.get("secretNamespace"));
        }
    }

    private void validateIscsi(Field source) {
        fieldValidator.requireNonEmpty(source.get("targetPortal"));
        Field iqn = source.get("iqn");
        if (fieldValidator.requireNonEmpty(iqn)) {
            validateIscsiName(iqn, iqn.text());
        }
        PodFieldChecks.validateRange(source.get("lun"), 0, 255, fieldValidator);
        boolean authenticates = source.get("chapAuthDiscovery").isTrue()
                || source.get("chapAuthSession").isTrue();
        if (authenticates && source.get("secretRef").isAbsent()) {
            fieldValidator.required(source.get("secretRef"));
        }
        if (isPersistentVolume && source.get("secretRef").isPresent()) {
            fieldValidator.requireNonEmpty(source.get("secretRef").get("name"));
        }
        Field initiator = source.get("initiatorName");
        if (initiator.isPresent()) {
            validateIscsiName(source.get("initiatorname"), initiator.text());
        }
    }

    private void validateIscsiName(Field field, String name) {
        if (!name.startsWith("iqn") && !name.startsWith("eui") && !name.startsWith("naa")) {
            String start = isPersistentVolume ? "" : " starting with iqn, eui, or naa";
            fieldValidator.errors().invalid(field.path(), name, "must be valid format" + start);
            return;
        }
        Pattern pattern = name.startsWith("iqn")
                ? ISCSI_IQN_PATTERN
                : name.startsWith("eui") ? ISCSI_EUI_PATTERN : ISCSI_NAA_PATTERN;
        if (!pattern.matcher(name).find()) {
            fieldValidator.errors().invalid(field.path(), name, "must be valid format");
        }
    }

    private void validateFlocker(Field source) {
        Field name = source.get("datasetName");
        Field uuid = source.get("datasetUUID");
        if (name.text().isEmpty() && uuid.text().isEmpty()) {
            fieldValidator.required(source, "one of datasetName and datasetUUID is required");
        }
        if (!name.text().isEmpty() && !uuid.text().isEmpty()) {
            fieldValidator
                    .errors()
                    .invalid(
                            source.path(),
                            "resource",
                            "datasetName and datasetUUID can not be specified simultaneously");
        }
        if (name.text().indexOf('/') >= 0) {
            fieldValidator.invalid(name, "must not contain '/'");
        }
    }

    private void validateQuobyte(Field source) {
        String hosts = "must be a host:port pair or multiple pairs separated by commas";
        Field registry = source.get("registry");
        if (registry.text().isEmpty()) {
            fieldValidator.required(registry, hosts);
        } else if (source.get("tenant").text().length() >= 65) {
            fieldValidator.required(
                    source.get("tenant"), "must be a UUID and may not exceed a length of 64 characters");
        } else {
            for (String pair : registry.text().split(",", -1)) {
                if (!isHostAndPort(pair)) {
                    fieldValidator.invalid(registry, hosts);
                }
            }
        }
        fieldValidator.requireNonEmpty(source.get("volume"));
    }

    private static boolean isHostAndPort(String pair) {
        int colon = pair.lastIndexOf(':');
        if (colon < 0) {
            return false;
        }
        String host = pair.substring(0, colon);
        return host.startsWith("[") ? host.endsWith("]") : host.indexOf(':') < 0;
    }

    private void validateFibreChannel(Field source) {
        Field names = source.get("targetWWNs");
        Field ids = source.get("wwids");
        if (names.size() == 0 && ids.size() == 0) {
            fieldValidator.required(names, "must specify either targetWWNs or wwids, but not both");
        }
        if (names.size() > 0 && ids.size() > 0) {
            fieldValidator.invalid(names, "targetWWNs and wwids can not be specified simultaneously");
        }
        if (names.size() > 0) {
            Field lun = source.get("lun");
            if (lun.isAbsent()) {
                fieldValidator.required(lun, "lun is required if targetWWNs is specified");
            } else {
                PodFieldChecks.validateRange(lun, 0, 255, fieldValidator);
            }
        }
    }

    private void validateFlexVolume(Field source) {
        fieldValidator.requireNonEmpty(source.get("driver"));
        for (Field.Entry option : source.get("options").entries()) {
            String domain = "." + option.key().split("/", 2)[0].toLowerCase(Locale.ROOT);
            if (option.key().indexOf('/') < 0) {
                domain = "." + option.key().toLowerCase(Locale.ROOT);
            }
            if (domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io")) {
                fieldValidator
                        .errors()
                        .invalid(
                                option.value().path(),
                                option.key(),
                                "kubernetes.io and k8s.io namespaces are reserved");
            }
        }
    }

    private void validateAzureDisk(Field source) {
        requireFields(source, "diskName", "diskURI");
        PodFieldChecks.validateOneOfIfSet(source.get("cachingMode"), fieldValidator, "None", "ReadOnly", "ReadWrite");
        Field kind = source.get("kind");
        PodFieldChecks.validateOneOfIfSet(kind, fieldValidator, "Dedicated", "Managed", "Shared");
        Field uri = source.get("diskURI");
        if (kind.textEquals("Managed") && !uri.text().startsWith("/subscriptions/")) {
            fieldValidator.errors().notSupported(uri.path(), uri.text(), List.of(AZURE_MANAGED_DISK_URI_FORMAT));
        }
        if (kind.isPresent() && !kind.textEquals("Managed") && !uri.text().startsWith("https://")) {
            fieldValidator.errors().notSupported(uri.path(), uri.text(), List.of(AZURE_BLOB_DISK_URI_FORMAT));
        }
    }

    private void validateStorageOs(Field source) {
        Field name = source.get("volumeName");
        if (fieldValidator.requireNonEmpty(name)) {
            fieldValidator.validateString(name, Names::dns1123Label);
        }
        Field namespace = source.get("volumeNamespace");
        if (!namespace.text().isEmpty()) {
            fieldValidator.validateString(namespace, Names::dns1123Label);
        }
        validateSecretRef(source);
    }
}
