package io.davit.admission.signature;

import dev.sigstore.bundle.ImmutableDsseEnvelope;
import dev.sigstore.encryption.signers.Verifiers;
import io.davit.model.json.Json;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The holder of a private key. No transparency log is consulted. */
public record KeySigner(PublicKey key) implements Signer {

    static final String IN_TOTO_PAYLOAD_TYPE = "application/vnd.in-toto+json";
    private static final Pattern PEM_PATTERN =
            Pattern.compile("\\s*-----BEGIN PUBLIC KEY-----([^-]+)-----END PUBLIC KEY-----\\s*");

    /** Returns empty unless the text is one ECDSA, RSA or Ed25519 public key in PEM format. */
    public static Optional<KeySigner> parse(String pem) {
        Matcher parts = PEM_PATTERN.matcher(pem);
        return parts.matches()
                ? Stream.of("EC", "RSA", "Ed25519")
                        .flatMap(algorithm -> parse(algorithm, parts.group(1)).stream())
                        .findFirst()
                : Optional.empty();
    }

    private static Optional<KeySigner> parse(String algorithm, String base64) {
        try {
            return Optional.of(new KeySigner(KeyFactory.getInstance(algorithm)
                    .generatePublic(
                            new X509EncodedKeySpec(Base64.getMimeDecoder().decode(base64)))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public boolean hasSigned(byte[] payload, byte[] signature, JsonNode annotations) {
        return verifySignature(payload, signature);
    }

    @Override
    public Optional<byte[]> verifiedStatement(byte[] bundle) {
        JsonNode envelope = Json.mapper().readTree(bundle).path("dsseEnvelope");
        byte[] statement = CosignSignatures.decodeBase64(envelope.path("payload"));
        byte[] signed = ImmutableDsseEnvelope.builder()
                .payloadType(IN_TOTO_PAYLOAD_TYPE)
                .payload(statement)
                .build()
                .getPAE();
        return verifySignature(signed, CosignSignatures.decodeBase64(envelope.at("/signatures/0/sig")))
                ? Optional.of(statement)
                : Optional.empty();
    }

    boolean verifySignature(byte[] message, byte[] signature) {
        try {
            return Verifiers.newVerifier(key).verify(message, signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
