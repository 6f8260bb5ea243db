package io.davit.admission.signature;

import io.davit.admission.registry.ImageRepository;
import io.davit.admission.registry.RegistryException;
import io.davit.model.json.Json;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Searches a repository for a trusted signature of a digest: in the tag {@code sha256-….sig}, where cosign 2 stores
 * them, and in the Sigstore bundles that cosign 3 attaches as referrers. An attestation is not a signature.
 */
public final class CosignSignatures {

    private static final String SIMPLE_SIGNING_MEDIA_TYPE = "application/vnd.dev.cosign.simplesigning.v1+json";
    private static final String BUNDLE_MEDIA_TYPE = "application/vnd.dev.sigstore.bundle";
    private static final String PREDICATE_TYPE = "https://sigstore.dev/cosign/sign/v1";
    private static final int MAX_CANDIDATES = 100;

    private final ImageRepository repository;
    private final String digest;
    private final List<Signer> signers;
    private String failureReason = "it has no signature";

    private interface DescriptorPredicate {
        boolean test(JsonNode descriptor) throws RegistryException;
    }

    private CosignSignatures(ImageRepository repository, String digest, List<Signer> signers) {
        this.repository = repository;
        this.digest = digest;
        this.signers = signers;
    }

    /** Returns empty if one of the signers signed the digest, and otherwise the reason to reject it. */
    public static Optional<String> findVerificationError(
            ImageRepository repository, String digest, List<Signer> signers) throws RegistryException {
        CosignSignatures search = new CosignSignatures(repository, digest, signers);
        String tag = digest.replace(':', '-') + ".sig";
        repository.prefetch(tag, digest);
        boolean trusted = search.anyMatch(repository.fetchManifest(tag).path("layers"), search::isTrustedLayer)
                || search.anyMatch(repository.fetchReferrers(digest), search::isTrustedReferrer);
        return trusted ? Optional.empty() : Optional.of(search.failureReason);
    }

    /** Tries the newest first. A corrupt one does not hide the others. */
    private boolean anyMatch(JsonNode descriptors, DescriptorPredicate check) {
        for (int i = descriptors.size() - 1; i >= Math.max(0, descriptors.size() - MAX_CANDIDATES); i--) {
            try {
                if (check.test(descriptors.path(i))) {
                    return true;
                }
            } catch (RegistryException e) {
                failureReason = "a signature cannot be read: " + e.getMessage();
            } catch (JacksonException | IllegalArgumentException e) {
                failureReason = "a signature is malformed";
            }
        }
        return false;
    }

    private boolean isTrustedLayer(JsonNode layer) throws RegistryException {
        if (!layer.path("mediaType").asString("").equals(SIMPLE_SIGNING_MEDIA_TYPE)) {
            return false;
        }
        byte[] payload = downloadLayer(layer);
        JsonNode annotations = layer.path("annotations");
        byte[] signature = decodeBase64(annotations.path("dev.cosignproject.cosign/signature"));
        return signers.stream().anyMatch(each -> each.hasSigned(payload, signature, annotations))
                && Json.mapper()
                        .readTree(payload)
                        .at("/critical/image/docker-manifest-digest")
                        .asString("")
                        .equals(digest);
    }

    /** The descriptor's {@code artifactType} is unreliable: cosign omits the bundle's from the fallback tag. */
    private boolean isTrustedReferrer(JsonNode descriptor) throws RegistryException {
        JsonNode manifest = isAttestation(descriptor) ? descriptor : repository.fetchManifest(descriptor);
        JsonNode layer = manifest.at("/layers/0");
        if (isAttestation(manifest) || !layer.path("mediaType").asString("").startsWith(BUNDLE_MEDIA_TYPE)) {
            return false;
        }
        byte[] bundle = downloadLayer(layer);
        return signers.stream()
                .flatMap(each -> each.verifiedStatement(bundle).stream())
                .anyMatch(this::signsDigest);
    }

    /** Only avoids downloads, because annotations are not signed. */
    private static boolean isAttestation(JsonNode annotated) {
        return !annotated
                .at("/annotations/dev.sigstore.bundle.predicateType")
                .asString(PREDICATE_TYPE)
                .equals(PREDICATE_TYPE);
    }

    private boolean signsDigest(byte[] json) {
        JsonNode statement = Json.mapper().readTree(json);
        return statement.path("predicateType").asString("").equals(PREDICATE_TYPE)
                && statement
                        .path("subject")
                        .valueStream()
                        .anyMatch(each -> digest.equals(
                                "sha256:" + each.at("/digest/sha256").asString("")));
    }

    private byte[] downloadLayer(JsonNode layer) throws RegistryException {
        failureReason = "it has no valid signature by a trusted signer";
        return repository.fetchBlob(layer);
    }

    static byte[] decodeBase64(JsonNode base64) {
        return Base64.getDecoder().decode(base64.asString(""));
    }
}
