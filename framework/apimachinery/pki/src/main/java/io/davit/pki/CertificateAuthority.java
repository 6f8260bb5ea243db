package io.davit.pki;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A certificate authority with its signing key, using ECDSA P-256 with SHA-256.
 *
 * <p>Its certificate is valid for ten years. Issued certificates are valid for one year, but never beyond the CA's.
 * Validity is backdated by five minutes to allow for clock skew.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5280">RFC 5280</a>
 */
record CertificateAuthority(Credential credential) {

    static final Duration CA_VALIDITY = Duration.ofDays(3650);
    static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(365);

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final String SIGNATURE_ALGORITHM = "SHA256withECDSA";

    static CertificateAuthority create(String commonName, Instant now) {
        return createSelfSigned(newKeyPair(), toX500Name(commonName), now);
    }

    /**
     * Renews the CA certificate for ten years with the same key and subject, so that issued certificates are valid
     * under both.
     */
    CertificateAuthority renew(Instant now) {
        X500Name name = subjectOf(credential.certificate());
        return createSelfSigned(new KeyPair(credential.certificate().getPublicKey(), credential.key()), name, now);
    }

    Credential issueApiServerCertificate(KeyPair keys, HostNames hosts, Instant now) {
        return issueServerCertificate(keys, "kube-apiserver", hosts, now);
    }

    Credential issueServerCertificate(KeyPair keys, String name, HostNames hosts, Instant now) {
        return issue(keys, toX500Name(name), List.of(KeyPurposeId.id_kp_serverAuth), subjectAltNames(hosts), now);
    }

    /** Returns the time at which a certificate was issued by this class. */
    static Instant issuedAt(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant().plus(CLOCK_SKEW);
    }

    /** Issues a certificate for both server and client authentication. */
    Credential issuePeerCertificate(KeyPair keys, String name, HostNames hosts, Instant now) {
        return issue(
                keys,
                toX500Name(name),
                List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
                subjectAltNames(hosts),
                now);
    }

    private static GeneralNames subjectAltNames(HostNames hosts) {
        List<GeneralName> names = new ArrayList<>();
        hosts.names().stream().sorted().forEach(name -> names.add(new GeneralName(GeneralName.dNSName, name)));
        hosts.addresses().stream().sorted().forEach(ip -> names.add(new GeneralName(GeneralName.iPAddress, ip)));
        return new GeneralNames(names.toArray(GeneralName[]::new));
    }

    Credential issueAdminCertificate(KeyPair keys, Instant now) {
        return issueClientCertificate(keys, Keyring.ADMINISTRATOR, List.of(Keyring.ADMINISTRATORS), now);
    }

    Credential issueClientCertificate(KeyPair keys, String user, List<String> groups, Instant now) {
        X500NameBuilder subject = new X500NameBuilder(BCStyle.INSTANCE);
        groups.forEach(group -> subject.addRDN(BCStyle.O, group));
        subject.addRDN(BCStyle.CN, user);
        return issue(keys, subject.build(), List.of(KeyPurposeId.id_kp_clientAuth), null, now);
    }

    /** Signs a certificate signing request. */
    X509Certificate sign(SigningRequest request, KeyUsages usages, Instant now, Instant notAfter) {
        X509Certificate issuer = credential.certificate();
        try {
            X509v3CertificateBuilder builder = certificateBuilder(
                            subjectOf(issuer),
                            request.subject(),
                            request.publicKey(),
                            now,
                            capAtIssuerExpiry(issuer, notAfter),
                            issuer.getPublicKey())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            if (usages.bits() != 0) {
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(usages.bits()));
            }
            if (!usages.purposes().isEmpty()) {
                builder.addExtension(
                        Extension.extendedKeyUsage,
                        false,
                        new ExtendedKeyUsage(usages.purposes().toArray(KeyPurposeId[]::new)));
            }
            if (!request.names().isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, false, new GeneralNames(request.alternativeNames()));
            }
            return sign(builder, credential.key());
        } catch (CertIOException e) {
            throw signingError(e);
        }
    }

    private static Instant capAtIssuerExpiry(X509Certificate issuer, Instant notAfter) {
        Instant issuerNotAfter = issuer.getNotAfter().toInstant();
        return notAfter.isAfter(issuerNotAfter) ? issuerNotAfter : notAfter;
    }

    static KeyPair newKeyPair() {
        return newKeyPair("EC", new ECGenParameterSpec("secp256r1"));
    }

    /** Generates an RSA key pair for a client, since all client libraries support RSA. Takes up to a second. */
    static KeyPair newRsaKeyPair() {
        return newKeyPair("RSA", new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4));
    }

    private static KeyPair newKeyPair(String algorithm, AlgorithmParameterSpec parameters) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(parameters);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new PkiException("this JDK cannot generate a key for " + algorithm + ": " + e.getMessage(), e);
        }
    }

    private static CertificateAuthority createSelfSigned(KeyPair keys, X500Name name, Instant now) {
        try {
            X509v3CertificateBuilder builder = certificateBuilder(
                            name, name, keys.getPublic(), now, now.plus(CA_VALIDITY), keys.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                    .addExtension(
                            Extension.keyUsage,
                            true,
                            new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new CertificateAuthority(
                    new Credential(keys.getPrivate(), List.of(sign(builder, keys.getPrivate()))));
        } catch (CertIOException e) {
            throw signingError(e);
        }
    }

    private Credential issue(
            KeyPair keys,
            X500Name subject,
            List<KeyPurposeId> purposes,
            @Nullable GeneralNames alternativeNames,
            Instant now) {
        X509Certificate issuer = credential.certificate();
        try {
            X509v3CertificateBuilder builder = certificateBuilder(
                            subjectOf(issuer),
                            subject,
                            keys.getPublic(),
                            now,
                            capAtIssuerExpiry(issuer, now.plus(CERTIFICATE_VALIDITY)),
                            issuer.getPublicKey())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.extendedKeyUsage,
                            false,
                            new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            if (alternativeNames != null) {
                builder.addExtension(Extension.subjectAlternativeName, false, alternativeNames);
            }
            return new Credential(keys.getPrivate(), List.of(sign(builder, credential.key())));
        } catch (CertIOException e) {
            throw signingError(e);
        }
    }

    private static X509v3CertificateBuilder certificateBuilder(
            X500Name issuer, X500Name subject, PublicKey key, Instant now, Instant notAfter, PublicKey issuerKey)
            throws CertIOException {
        try {
            JcaX509ExtensionUtils extensions = new JcaX509ExtensionUtils();
            return new JcaX509v3CertificateBuilder(
                            issuer,
                            new BigInteger(127, new SecureRandom()),
                            Date.from(now.minus(CLOCK_SKEW)),
                            Date.from(notAfter),
                            subject,
                            key)
                    .addExtension(Extension.subjectKeyIdentifier, false, extensions.createSubjectKeyIdentifier(key))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            extensions.createAuthorityKeyIdentifier(issuerKey));
        } catch (GeneralSecurityException e) {
            throw signingError(e);
        }
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key) {
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(SIGNATURE_ALGORITHM).build(key)));
        } catch (OperatorCreationException | GeneralSecurityException e) {
            throw signingError(e);
        }
    }

    private static X500Name toX500Name(String name) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    }

    private static X500Name subjectOf(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private static PkiException signingError(Exception e) {
        return new PkiException("cannot sign a certificate: " + e.getMessage(), e);
    }
}
