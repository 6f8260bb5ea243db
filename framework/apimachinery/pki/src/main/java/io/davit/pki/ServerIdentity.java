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

    private static final String CA_BUNDLE_ENTRY = "ca.crt";
    private static final String CA_KEY_ENTRY = "ca.key";
    private static final String TLS_CERT_ENTRY = "tls.crt";
    private static final String TLS_KEY_ENTRY = "tls.key";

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
        if (needsNewServingCertificate(newest, hosts, clock)) {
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

    private boolean needsNewServingCertificate(X509Certificate newest, HostNames hosts, Clock clock) {
        return Validity.of(serving.certificate(), clock).needsRenewal()
                || !HostNames.of(serving.certificate()).containsAll(hosts)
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
                CA_BUNDLE_ENTRY, Pem.certificates(authorities),
                CA_KEY_ENTRY, Pem.encodePrivateKey(authorityKey),
                TLS_CERT_ENTRY, serving.certificatePem(),
                TLS_KEY_ENTRY, serving.keyPem());
    }

    /**
     * Parses the output of {@link #toPem}.
     *
     * @throws PkiException if an entry is missing, corrupt or mismatched
     */
    public static ServerIdentity fromPem(Map<String, String> pemByName) {
        try {
            ServerIdentity read = new ServerIdentity(
                    Pem.certificates(requiredEntry(pemByName, CA_BUNDLE_ENTRY)),
                    Pem.decodePrivateKey(requiredEntry(pemByName, CA_KEY_ENTRY)),
                    Credential.fromPem(
                            requiredEntry(pemByName, TLS_CERT_ENTRY), requiredEntry(pemByName, TLS_KEY_ENTRY)));
            if (!read.serving.keyMatchesCertificate()) {
                throw new PkiException("%s does not match %s".formatted(TLS_KEY_ENTRY, TLS_CERT_ENTRY));
            }
            if (!new Credential(read.authorityKey, read.authorities).keyMatchesCertificate()) {
                throw new PkiException(
                        "%s does not match the first certificate in %s".formatted(CA_KEY_ENTRY, CA_BUNDLE_ENTRY));
            }
            if (read.authorities.stream().noneMatch(read::isSignedBy)) {
                throw new PkiException("none of the CAs in %s signed %s".formatted(CA_BUNDLE_ENTRY, TLS_CERT_ENTRY));
            }
            return read;
        } catch (GeneralSecurityException e) {
            throw new PkiException("certificates or keys cannot be read: " + e.getMessage(), e);
        }
    }

    private static byte[] requiredEntry(Map<String, String> pemByName, String name) throws GeneralSecurityException {
        String text = pemByName.get(name);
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
