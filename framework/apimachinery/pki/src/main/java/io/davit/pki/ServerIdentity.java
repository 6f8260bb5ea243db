package io.davit.pki;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A serving certificate with its own CA, which is distributed to clients as a CA bundle.
 *
 * <p>A new CA reaches clients with varying delays, so it is rotated in steps: it is added to the bundle, the server
 * later switches to a certificate from it, and finally the old CA is removed. Clients therefore always trust every
 * replica.
 *
 * @param authorities the CA bundle, newest first
 * @param authorityKey the key of the newest CA
 * @param serving the serving certificate
 */
public record ServerIdentity(List<X509Certificate> authorities, PrivateKey authorityKey, Credential serving) {

    private static final String CA_BUNDLE = "ca.crt";
    private static final String CA_KEY = "ca.key";
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";

    public ServerIdentity {
        authorities = List.copyOf(authorities);
        if (authorities.isEmpty()) {
            throw new IllegalArgumentException("at least one CA certificate is required");
        }
    }

    /**
     * @param name the server's name, used in the subjects of its certificates
     */
    public static ServerIdentity create(String name, HostNames hosts, Clock clock) {
        CertificateAuthority ca = newCa(name, clock);
        return new ServerIdentity(
                List.of(ca.credential().certificate()),
                ca.credential().key(),
                ca.issueServerCertificate(CertificateAuthority.newKeyPair(), name, hosts, clock.instant()));
    }

    /** Each CA has a unique name, so that clients select the right one. */
    private static CertificateAuthority newCa(String name, Clock clock) {
        return CertificateAuthority.create(name + "@" + clock.instant().getEpochSecond(), clock.instant());
    }

    /**
     * Returns the next step of a rotation, or the same identity if none is due. Call it after each step and
     * periodically.
     *
     * @param overlap the time within which a step reaches every client and replica
     */
    public ServerIdentity renewed(HostNames hosts, Duration overlap, Clock clock) {
        X509Certificate newest = authorities.getFirst();
        String name = serving.owner();
        if (Validity.ofCa(newest, clock).needsRenewal()) {
            CertificateAuthority next = newCa(name, clock);
            return new ServerIdentity(
                    Stream.concat(Stream.of(next.credential().certificate()), authorities.stream())
                            .toList(),
                    next.credential().key(),
                    serving);
        }
        Instant cutoff = clock.instant().minus(overlap);
        if (isOutdated(newest, hosts, clock)) {
            boolean canWait = isValid(serving.certificate(), clock);
            return canWait && CertificateAuthority.issuedAt(newest).isAfter(cutoff)
                    ? this
                    : new ServerIdentity(
                            authorities,
                            authorityKey,
                            new CertificateAuthority(new Credential(authorityKey, List.of(newest)))
                                    .issueServerCertificate(
                                            CertificateAuthority.newKeyPair(), name, hosts, clock.instant()));
        }
        return authorities.size() == 1
                        || CertificateAuthority.issuedAt(serving.certificate()).isAfter(cutoff)
                ? this
                : new ServerIdentity(List.of(newest), authorityKey, serving);
    }

    private boolean isOutdated(X509Certificate newest, HostNames hosts, Clock clock) {
        return Validity.of(serving.certificate(), clock).needsRenewal()
                || !HostNames.of(serving.certificate()).covers(hosts)
                || !isSignedBy(newest);
    }

    private boolean isSignedBy(X509Certificate ca) {
        try {
            serving.certificate().verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException other) {
            return false;
        }
    }

    private static boolean isValid(X509Certificate certificate, Clock clock) {
        return certificate.getNotAfter().toInstant().isAfter(clock.instant())
                && !certificate.getNotBefore().toInstant().isAfter(clock.instant());
    }

    /** Returns the PEM data under the keys of a {@code kubernetes.io/tls} Secret. */
    public Map<String, String> toPem() {
        return Map.of(
                CA_BUNDLE, Pem.certificates(authorities),
                CA_KEY, Pem.encodePrivateKey(authorityKey),
                CERTIFICATE, serving.certificatePem(),
                KEY, serving.keyPem());
    }

    /**
     * Parses the output of {@link #toPem}.
     *
     * @throws PkiException if an entry is missing, corrupt or mismatched
     */
    public static ServerIdentity fromPem(Map<String, String> texts) {
        try {
            ServerIdentity read = new ServerIdentity(
                    Pem.certificates(requiredEntry(texts, CA_BUNDLE)),
                    Pem.decodePrivateKey(requiredEntry(texts, CA_KEY)),
                    Credential.fromPem(requiredEntry(texts, CERTIFICATE), requiredEntry(texts, KEY)));
            if (!read.serving.keyMatchesCertificate()) {
                throw new PkiException("%s does not match %s".formatted(KEY, CERTIFICATE));
            }
            if (!new Credential(read.authorityKey, read.authorities).keyMatchesCertificate()) {
                throw new PkiException("%s does not match the first certificate in %s".formatted(CA_KEY, CA_BUNDLE));
            }
            if (read.authorities.stream().noneMatch(read::isSignedBy)) {
                throw new PkiException("none of the CAs in %s signed %s".formatted(CA_BUNDLE, CERTIFICATE));
            }
            return read;
        } catch (GeneralSecurityException e) {
            throw new PkiException("certificates or keys cannot be read: " + e.getMessage(), e);
        }
    }

    private static byte[] requiredEntry(Map<String, String> texts, String name) throws GeneralSecurityException {
        String text = texts.get(name);
        if (text == null) {
            throw new GeneralSecurityException("missing " + name);
        }
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Omits the private keys. */
    @Override
    public String toString() {
        return "ServerIdentity[" + serving + "]";
    }
}
