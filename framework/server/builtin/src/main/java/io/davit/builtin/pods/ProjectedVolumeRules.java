package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates projected volumes.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/storage/projected-volumes/">Projected volumes</a>
 */
final class ProjectedVolumeRules {

    private static final long MIN_TOKEN_EXPIRATION_SECONDS = 600;
    private static final long MAX_TOKEN_EXPIRATION_SECONDS = 1L << 32;
    private static final List<String> SOURCE_TYPES = List.of(
            "secret", "configMap", "downwardAPI", "serviceAccountToken", "clusterTrustBundle", "podCertificate");

    private ProjectedVolumeRules() {}

    static void validateProjectedVolume(Field projected, FieldValidator fieldValidator) {
        PodFieldChecks.validateFileMode(projected.get("defaultMode"), fieldValidator);
        Set<String> paths = new HashSet<>();
        for (Field source : projected.get("sources").items()) {
            validateSecretOrConfigMapSource(source.get("secret"), projected, paths, fieldValidator);
            validateSecretOrConfigMapSource(source.get("configMap"), projected, paths, fieldValidator);
            validateDownwardApi(source.get("downwardAPI"), projected, paths, fieldValidator);
            validateServiceAccountToken(source.get("serviceAccountToken"), projected, fieldValidator);
            if (source.get("clusterTrustBundle").isPresent()) {
                validateTrustBundle(
                        source.get("clusterTrustBundle")
                                .withPath(source.get("clusterTrustBundlePEM").path()),
                        fieldValidator);
                validateUniquePath(
                        source.get("clusterTrustBundle").get("path").text(), "", projected, paths, fieldValidator);
            }
            validatePodCertificate(source.get("podCertificate"), projected, paths, fieldValidator);
            long kinds = SOURCE_TYPES.stream()
                    .filter(kind -> source.get(kind).isPresent())
                    .count();
            if (kinds > 1) {
                fieldValidator.forbidden(source, "may not specify more than 1 volume type per source");
            }
        }
    }

    private static void validateSecretOrConfigMapSource(
            Field source, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (source.isAbsent()) {
            return;
        }
        fieldValidator.requireNonEmpty(source.get("name"));
        for (Field item : source.get("items").items()) {
            VolumeRules.validateKeyToPath(item, fieldValidator);
            validateUniquePath(item.get("path").text(), source.get("name").text(), projected, paths, fieldValidator);
        }
    }

    private static void validateDownwardApi(
            Field source, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        for (Field file : source.get("items").items()) {
            validateDownwardApiFile(file.withPath(source.path()), fieldValidator);
            String path = file.get("path").text();
            validateUniquePath(path, path, projected, paths, fieldValidator);
        }
    }

    /**
     * Rejects a file path that another source of the volume already uses. {@code badValue} is the value in the error
     * message.
     */
    private static void validateUniquePath(
            String path, String badValue, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (!path.isEmpty() && !paths.add(path)) {
            fieldValidator
                    .errors()
                    .invalid(projected.path(), badValue.isEmpty() ? path : badValue, "conflicting duplicate paths");
        }
    }

    static void validateDownwardApiFiles(Field source, FieldValidator fieldValidator) {
        source.get("items")
                .items()
                .forEach(file -> validateDownwardApiFile(file.withPath(source.path()), fieldValidator));
    }

    /** Validates a downward API item. As in Kubernetes, error paths have no item index. */
    private static void validateDownwardApiFile(Field file, FieldValidator fieldValidator) {
        fieldValidator.requireNonEmpty(file.get("path"));
        PodFieldChecks.validateLocalNonReservedPath(file.get("path"), fieldValidator);
        Field field = file.get("fieldRef");
        Field resource = file.get("resourceFieldRef");
        if (field.isPresent()) {
            DownwardApiRules.validateFieldRef(field, DownwardApiRules.VOLUME_FIELD_PATHS, fieldValidator);
            if (resource.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                file.path(),
                                "resource",
                                "fieldRef and resourceFieldRef can not be specified simultaneously");
            }
        } else if (resource.isPresent()) {
            DownwardApiRules.validateResourceFieldRef(resource, true, fieldValidator);
        } else {
            fieldValidator.required(file, "one of fieldRef and resourceFieldRef is required");
        }
        PodFieldChecks.validateFileMode(file.get("mode"), fieldValidator);
    }

    private static void validateServiceAccountToken(Field token, Field projected, FieldValidator fieldValidator) {
        if (token.isAbsent()) {
            return;
        }
        Field seconds = token.get("expirationSeconds");
        if (seconds.longValue() < MIN_TOKEN_EXPIRATION_SECONDS) {
            fieldValidator.invalid(seconds, "may not specify a duration less than 10 minutes");
        }
        if (seconds.longValue() > MAX_TOKEN_EXPIRATION_SECONDS) {
            fieldValidator.invalid(seconds, "may not specify a duration larger than 2^32 seconds");
        }
        Field path = token.get("path").withPath(projected.get("path").path());
        if (fieldValidator.requireNonEmpty(path)) {
            PodFieldChecks.validateLocalNonReservedPath(path, fieldValidator);
        }
    }

    private static void validateTrustBundle(Field bundle, FieldValidator fieldValidator) {
        Field name = bundle.get("name");
        Field signer = bundle.get("signerName");
        Field selector = bundle.get("labelSelector");
        if (name.isPresent() && signer.isPresent()) {
            fieldValidator.invalid(bundle, "only one of name and signerName may be used");
        } else if (name.isPresent()) {
            if (name.text().isEmpty()) {
                fieldValidator.required(name, "must be a valid object name");
            }
            for (String problem : Names.dns1123Subdomain(name.text().replace(':', '.'))) {
                fieldValidator.invalid(name, "not a valid clustertrustbundlename: " + problem);
            }
            if (selector.isPresent()) {
                fieldValidator.invalid(selector, "labelSelector must be unset if name is specified");
            }
        } else if (signer.isPresent()) {
            if (signer.text().isEmpty()) {
                fieldValidator.required(signer, "must be a valid signer name");
            }
            SignerNames.validateSignerName(signer, fieldValidator);
            fieldValidator.validateLabelSelector(selector);
        } else {
            fieldValidator.required(bundle, "either name or signerName must be specified");
        }
        fieldValidator.requireNonEmpty(bundle.get("path"));
        PodFieldChecks.validateLocalNonReservedPath(bundle.get("path"), fieldValidator);
    }

    private static void validatePodCertificate(
            Field certificate, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (certificate.isAbsent()) {
            return;
        }
        SignerNames.validateSignerName(certificate.get("signerName"), fieldValidator);
        fieldValidator.validateOneOf(
                certificate.get("keyType"), "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519", "RSA3072", "RSA4096");
        Field seconds = certificate.get("maxExpirationSeconds");
        if (seconds.isPresent() && (seconds.longValue() < 3600 || seconds.longValue() > 7_862_400)) {
            fieldValidator.invalid(seconds, "if provided, maxExpirationSeconds must be between 3600 and 7862400");
        }
        boolean hasPath = false;
        for (String field : List.of("credentialBundlePath", "keyPath", "certificateChainPath")) {
            Field path = certificate.get(field);
            if (!path.text().isEmpty()) {
                hasPath = true;
                PodFieldChecks.validateLocalNonReservedPath(path, fieldValidator);
                validateUniquePath(path.text(), path.text(), projected, paths, fieldValidator);
            }
        }
        if (!hasPath) {
            fieldValidator.required(
                    certificate, "specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
        }
    }
}
