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

    private static final long LEAST_SECONDS = 600;
    private static final long MOST_SECONDS = 1L << 32;
    private static final List<String> KINDS = List.of(
            "secret", "configMap", "downwardAPI", "serviceAccountToken", "clusterTrustBundle", "podCertificate");

    private ProjectedVolumeRules() {}

    static void check(Field projected, FieldValidator fieldValidator) {
        PodFieldChecks.mode(projected.get("defaultMode"), fieldValidator);
        Set<String> paths = new HashSet<>();
        for (Field source : projected.get("sources").items()) {
            named(source.get("secret"), projected, paths, fieldValidator);
            named(source.get("configMap"), projected, paths, fieldValidator);
            downward(source.get("downwardAPI"), projected, paths, fieldValidator);
            token(source.get("serviceAccountToken"), projected, fieldValidator);
            if (source.get("clusterTrustBundle").isPresent()) {
                trustBundle(
                        source.get("clusterTrustBundle")
                                .as(source.get("clusterTrustBundlePEM").path()),
                        fieldValidator);
                path(source.get("clusterTrustBundle").get("path").text(), "", projected, paths, fieldValidator);
            }
            podCertificate(source.get("podCertificate"), projected, paths, fieldValidator);
            long kinds =
                    KINDS.stream().filter(kind -> source.get(kind).isPresent()).count();
            if (kinds > 1) {
                fieldValidator.forbidden(source, "may not specify more than 1 volume type per source");
            }
        }
    }

    private static void named(Field source, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (source.isAbsent()) {
            return;
        }
        fieldValidator.requireNonEmpty(source.get("name"));
        for (Field item : source.get("items").items()) {
            VolumeRules.keyToPath(item, fieldValidator);
            path(item.get("path").text(), source.get("name").text(), projected, paths, fieldValidator);
        }
    }

    private static void downward(Field source, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        for (Field file : source.get("items").items()) {
            downwardFile(file.as(source.path()), fieldValidator);
            String path = file.get("path").text();
            path(path, path, projected, paths, fieldValidator);
        }
    }

    /**
     * Rejects a file path that another source of the volume already uses. {@code shown} is the value in the error
     * message.
     */
    private static void path(
            String path, String shown, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (!path.isEmpty() && !paths.add(path)) {
            fieldValidator
                    .errors()
                    .invalid(projected.path(), shown.isEmpty() ? path : shown, "conflicting duplicate paths");
        }
    }

    static void downwardFiles(Field source, FieldValidator fieldValidator) {
        source.get("items").items().forEach(file -> downwardFile(file.as(source.path()), fieldValidator));
    }

    /** Validates a downward API item. As in Kubernetes, error paths have no item index. */
    private static void downwardFile(Field file, FieldValidator fieldValidator) {
        fieldValidator.requireNonEmpty(file.get("path"));
        PodFieldChecks.relativeAndNotReserved(file.get("path"), fieldValidator);
        Field field = file.get("fieldRef");
        Field resource = file.get("resourceFieldRef");
        if (field.isPresent()) {
            DownwardApiRules.field(field, DownwardApiRules.IN_VOLUME, fieldValidator);
            if (resource.isPresent()) {
                fieldValidator
                        .errors()
                        .invalid(
                                file.path(),
                                "resource",
                                "fieldRef and resourceFieldRef can not be specified simultaneously");
            }
        } else if (resource.isPresent()) {
            DownwardApiRules.resource(resource, true, fieldValidator);
        } else {
            fieldValidator.required(file, "one of fieldRef and resourceFieldRef is required");
        }
        PodFieldChecks.mode(file.get("mode"), fieldValidator);
    }

    private static void token(Field token, Field projected, FieldValidator fieldValidator) {
        if (token.isAbsent()) {
            return;
        }
        Field seconds = token.get("expirationSeconds");
        if (seconds.number() < LEAST_SECONDS) {
            fieldValidator.invalid(seconds, "may not specify a duration less than 10 minutes");
        }
        if (seconds.number() > MOST_SECONDS) {
            fieldValidator.invalid(seconds, "may not specify a duration larger than 2^32 seconds");
        }
        Field path = token.get("path").as(projected.get("path").path());
        if (fieldValidator.requireNonEmpty(path)) {
            PodFieldChecks.relativeAndNotReserved(path, fieldValidator);
        }
    }

    private static void trustBundle(Field bundle, FieldValidator fieldValidator) {
        Field name = bundle.get("name");
        Field signer = bundle.get("signerName");
        Field selector = bundle.get("labelSelector");
        if (name.isPresent() && signer.isPresent()) {
            fieldValidator.invalid(bundle, "only one of name and signerName may be used");
        } else if (name.isPresent()) {
            if (name.text().isEmpty()) {
                fieldValidator.required(name, "must be a valid object name");
            }
            for (String wrong : Names.dns1123Subdomain(name.text().replace(':', '.'))) {
                fieldValidator.invalid(name, "not a valid clustertrustbundlename: " + wrong);
            }
            if (selector.isPresent()) {
                fieldValidator.invalid(selector, "labelSelector must be unset if name is specified");
            }
        } else if (signer.isPresent()) {
            if (signer.text().isEmpty()) {
                fieldValidator.required(signer, "must be a valid signer name");
            }
            SignerNames.check(signer, fieldValidator);
            fieldValidator.labelSelector(selector);
        } else {
            fieldValidator.required(bundle, "either name or signerName must be specified");
        }
        fieldValidator.requireNonEmpty(bundle.get("path"));
        PodFieldChecks.relativeAndNotReserved(bundle.get("path"), fieldValidator);
    }

    private static void podCertificate(
            Field certificate, Field projected, Set<String> paths, FieldValidator fieldValidator) {
        if (certificate.isAbsent()) {
            return;
        }
        SignerNames.check(certificate.get("signerName"), fieldValidator);
        fieldValidator.oneOf(
                certificate.get("keyType"), "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519", "RSA3072", "RSA4096");
        Field seconds = certificate.get("maxExpirationSeconds");
        if (seconds.isPresent() && (seconds.number() < 3600 || seconds.number() > 7_862_400)) {
            fieldValidator.invalid(seconds, "if provided, maxExpirationSeconds must be between 3600 and 7862400");
        }
        boolean any = false;
        for (String field : List.of("credentialBundlePath", "keyPath", "certificateChainPath")) {
            Field path = certificate.get(field);
            if (!path.text().isEmpty()) {
                any = true;
                PodFieldChecks.relativeAndNotReserved(path, fieldValidator);
                path(path.text(), path.text(), projected, paths, fieldValidator);
            }
        }
        if (!any) {
            fieldValidator.required(
                    certificate, "specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
        }
    }
}
