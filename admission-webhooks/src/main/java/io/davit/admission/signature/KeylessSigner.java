package io.davit.admission.signature;

import com.google.common.hash.Hashing;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.sigstore.VerificationOptions.CertificateMatcher;
import dev.sigstore.bundle.Bundle;
import dev.sigstore.bundle.BundleParseException;
import dev.sigstore.encryption.certificates.Certificates;
import dev.sigstore.fulcio.client.FulcioVerificationException;
import dev.sigstore.fulcio.client.FulcioVerifier;
import dev.sigstore.json.JsonParseException;
import dev.sigstore.proto.rekor.v2.Signature;
import dev.sigstore.rekor.client.HashedRekordRequest;
import dev.sigstore.rekor.client.RekorEntry;
import dev.sigstore.rekor.client.RekorTypeException;
import dev.sigstore.rekor.client.RekorTypes;
import dev.sigstore.rekor.client.RekorVerificationException;
import dev.sigstore.rekor.client.RekorVerifier;
import dev.sigstore.strings.StringMatcher;
import dev.sigstore.timestamp.client.ImmutableTimestampResponse;
import dev.sigstore.timestamp.client.TimestampException;
import dev.sigstore.timestamp.client.TimestampResponse;
import dev.sigstore.timestamp.client.TimestampVerificationException;
import dev.sigstore.timestamp.client.TimestampVerifier;
import dev.sigstore.trustroot.SigstoreConfigurationException;
import dev.sigstore.trustroot.SigstoreTrustedRoot;
import dev.sigstore.trustroot.TransparencyLog;
import io.davit.model.configuration.Section;
import io.davit.model.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPath;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * OIDC identities that sign with short-lived Fulcio certificates. Verification is offline: a signature must include the
 * proof that it was made while its certificate was valid, and that a transparency log recorded it.
 *
 * <p>This combines the parts of sigstore-java, because its {@code KeylessVerifier} rejects cosign's statements, whose
 * subjects have no name, and does not compare the log's time with the certificate's validity.
 */
public final class KeylessSigner implements Signer {

    private static final Logger LOG = LoggerFactory.getLogger(KeylessSigner.class);

    private final SigstoreTrustedRoot trustedRoot;
    private final List<CertificateMatcher> identities;
    private final RekorVerifier rekorVerifier;
    private final TimestampVerifier timestampVerifier;
    private final FulcioVerifier fulcioVerifier;

    private KeylessSigner(SigstoreTrustedRoot trustedRoot, List<CertificateMatcher> identities)
            throws GeneralSecurityException {
        this.trustedRoot = trustedRoot;
        this.identities = identities;
        this.rekorVerifier = RekorVerifier.newRekorVerifier(trustedRoot);
        this.timestampVerifier = TimestampVerifier.newTimestampVerifier(trustedRoot);
        this.fulcioVerifier = FulcioVerifier.newFulcioVerifier(trustedRoot);
    }

    /** Reads {@code trustedRoot} and {@code identities}, and records their errors in the section. */
    public static Optional<Signer> of(Section keyless) {
        List<CertificateMatcher> identities = keyless.sections("identities").stream()
                .map(KeylessSigner::parseIdentity)
                .toList();
        if (identities.isEmpty()) {
            keyless.errors()
                    .required(keyless.at("identities"), "anyone can get a certificate, so specify whose to trust");
        }
        byte[] json = keyless.text("trustedRoot").getBytes(StandardCharsets.UTF_8);
        keyless.end();
        try {
            SigstoreTrustedRoot root = SigstoreTrustedRoot.from(new ByteArrayInputStream(json));
            if (!root.getCAs().isEmpty()
                    && !root.getTLogs().isEmpty()
                    && !root.getCTLogs().isEmpty()) {
                return Optional.of(new KeylessSigner(root, identities));
            }
            keyless.errors().invalid(keyless.at("trustedRoot"), "must have certificateAuthorities, tlogs and ctlogs");
        } catch (GeneralSecurityException | SigstoreConfigurationException | RuntimeException e) {
            keyless.errors()
                    .invalid(
                            keyless.at("trustedRoot"), "must be the content of a trusted_root.json: " + e.getMessage());
        }
        return Optional.empty();
    }

    private static CertificateMatcher parseIdentity(Section identity) {
        String issuer = identity.requiredText("issuer");
        String subject = identity.text("subject");
        String pattern = identity.text("subjectRegExp");
        identity.end();
        if (subject.isEmpty() == pattern.isEmpty()) {
            identity.errors().invalid(identity.path(), "must have either subject or subjectRegExp");
        }
        StringMatcher subjects = StringMatcher.string(subject);
        try {
            if (!pattern.isEmpty()) {
                subjects = Pattern.compile(pattern)::matches;
            }
        } catch (PatternSyntaxException e) {
            identity.errors().invalid(identity.at("subjectRegExp"), pattern, e.getDescription());
        }
        return CertificateMatcher.fulcio()
                .issuer(StringMatcher.string(issuer))
                .subjectAlternativeName(subjects)
                .build();
    }

    @Override
    public Optional<byte[]> verifiedStatement(byte[] json) {
        try {
            Bundle bundle = Bundle.from(new StringReader(new String(json, StandardCharsets.UTF_8)));
            Bundle.DsseEnvelope envelope = bundle.getDsseEnvelope().orElseThrow();
            X509Certificate certificate = Certificates.getLeaf(bundle.getCertPath());
            RekorEntry entry = bundle.getEntries().getFirst();
            rekorVerifier.verifyEntry(entry);
            boolean trusted = envelope.getPayloadType().equals(KeySigner.IN_TOTO_PAYLOAD_TYPE)
                    && isSignedByTrustedIdentity(bundle.getCertPath(), envelope.getPAE(), envelope.getSignature())
                    && entryMatchesSignature(entry, certificate, envelope)
                    && wasSignedWhileValid(bundle, certificate, envelope.getSignature());
            return trusted ? Optional.of(envelope.getPayload()) : Optional.empty();
        } catch (BundleParseException
                | FulcioVerificationException
                | RekorVerificationException
                | RekorTypeException
                | JsonParseException
                | TimestampException
                | TimestampVerificationException
                | GeneralSecurityException
                | IOException
                | RuntimeException e) {
            LOG.debug("Rejected a bundle", e);
            return Optional.empty();
        }
    }

    private boolean isSignedByTrustedIdentity(CertPath path, byte[] message, byte[] signature)
            throws FulcioVerificationException, IOException {
        fulcioVerifier.verifySigningCertificate(path);
        X509Certificate certificate = Certificates.getLeaf(path);
        return identities.stream().anyMatch(each -> each.test(certificate))
                && new KeySigner(certificate.getPublicKey()).verifySignature(message, signature);
    }

    /** Returns whether an entry of Rekor v1 or v2 is about this signature. */
    private static boolean entryMatchesSignature(
            RekorEntry entry, X509Certificate certificate, Bundle.DsseEnvelope envelope)
            throws RekorTypeException, JsonParseException, GeneralSecurityException {
        byte[] signature = envelope.getSignature();
        if (entry.getBodyDecoded().getApiVersion().equals("0.0.1")) {
            var logged = RekorTypes.getDsseV001(entry).getSignatures().getFirst();
            return Arrays.equals(signature, Base64.getDecoder().decode(logged.getSignature()))
                    && certificate.equals(
                            Certificates.fromPem(Base64.getDecoder().decode(logged.getVerifier())));
        }
        if (entry.getBodyDecoded().getKind().equals("dsse")) {
            return matchesSignature(RekorTypes.getDsseV002(entry).getSignatures(0), certificate, signature);
        }
        // Since cosign 3.1, Rekor v2 logs the hash of the envelope's pre-authentication encoding.
        var hashed = RekorTypes.getHashedRekordV002(entry);
        return Arrays.equals(
                        Hashing.sha256().hashBytes(envelope.getPAE()).asBytes(),
                        hashed.getData().getDigest().toByteArray())
                && matchesSignature(hashed.getSignature(), certificate, signature);
    }

    private static boolean matchesSignature(Signature logged, X509Certificate certificate, byte[] signature)
            throws GeneralSecurityException {
        return Arrays.equals(signature, logged.getContent().toByteArray())
                && Arrays.equals(
                        certificate.getEncoded(),
                        logged.getVerifier().getX509Certificate().getRawBytes().toByteArray());
    }

    /** Rekor v1 signs the time of an entry. Rekor v2 leaves that to a timestamp authority. */
    private boolean wasSignedWhileValid(Bundle bundle, X509Certificate certificate, byte[] signature)
            throws GeneralSecurityException, TimestampException, TimestampVerificationException {
        RekorEntry entry = bundle.getEntries().getFirst();
        String signedEntryTimestamp = entry.getVerification().getSignedEntryTimestamp();
        if (signedEntryTimestamp != null) {
            return wasLoggedWhileValid(
                    certificate, entry.getSignableContent(), Base64.getDecoder().decode(signedEntryTimestamp));
        }
        TimestampResponse timestamp = ImmutableTimestampResponse.builder()
                .encoded(bundle.getTimestamps().getFirst().getRfc3161Timestamp())
                .build();
        timestampVerifier.verify(timestamp, signature);
        Instant time = timestamp.getGenTime().toInstant();
        return findTransparencyLog(entry.getLogID(), time).isPresent() && isValidAt(certificate, time);
    }

    /** This format has a signed entry timestamp but no inclusion proof, so it cannot be converted to a bundle. */
    @Override
    public boolean hasSigned(byte[] payload, byte[] signature, JsonNode annotations) {
        try {
            CertPath path = Certificates.fromPemChain(
                    annotations.path("dev.sigstore.cosign/certificate").asString(""));
            X509Certificate certificate = Certificates.getLeaf(path);
            JsonNode logged = Json.mapper()
                    .readTree(annotations.path("dev.sigstore.cosign/bundle").asString(""));
            String body = HashedRekordRequest.newHashedRekordRequest(
                            Hashing.sha256().hashBytes(payload).asBytes(),
                            Certificates.toPemBytes(certificate),
                            signature)
                    .toJsonPayload();
            // The canonical form of the entry that the log must have signed.
            ObjectNode entry = Json.object()
                    .put("body", Base64.getEncoder().encodeToString(body.getBytes(StandardCharsets.UTF_8)));
            Stream.of("integratedTime", "logID", "logIndex")
                    .forEach(field -> entry.set(field, logged.path("Payload").get(field)));
            return isSignedByTrustedIdentity(path, payload, signature)
                    && wasLoggedWhileValid(
                            certificate,
                            Json.bytes(entry),
                            CosignSignatures.decodeBase64(logged.path("SignedEntryTimestamp")));
        } catch (FulcioVerificationException | GeneralSecurityException | IOException | RuntimeException e) {
            LOG.debug("Rejected a signature", e);
            return false;
        }
    }

    /** Returns whether a trusted log signed an entry while both its own key and the certificate were valid. */
    private boolean wasLoggedWhileValid(X509Certificate certificate, byte[] entry, byte[] signature)
            throws GeneralSecurityException {
        JsonNode fields = Json.mapper().readTree(entry);
        Instant time = Instant.ofEpochSecond(fields.path("integratedTime").asLong());
        Optional<TransparencyLog> log = findTransparencyLog(fields.path("logID").asString(), time);
        return log.isPresent()
                && new KeySigner(log.get().getPublicKey().toJavaPublicKey()).verifySignature(entry, signature)
                && isValidAt(certificate, time);
    }

    private Optional<TransparencyLog> findTransparencyLog(String id, Instant time) {
        return TransparencyLog.find(trustedRoot.getTLogs(), HexFormat.of().parseHex(id), time);
    }

    private static boolean isValidAt(X509Certificate certificate, Instant time) {
        return !time.isBefore(certificate.getNotBefore().toInstant())
                && !time.isAfter(certificate.getNotAfter().toInstant());
    }
}
