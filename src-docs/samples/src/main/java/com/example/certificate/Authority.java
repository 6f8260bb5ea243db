package com.example.certificate;

import static io.davit.operator.Resources.name;
import static io.davit.operator.Resources.text;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.springframework.stereotype.Component;

/** Issues certificates. Certificates and keys are stored in Secrets of type {@code kubernetes.io/tls}. */
@Component
class Authority {

    /** Generates a key and signs a certificate for it. */
    Secret issue(Certificate.Spec desired, Secret issuer, Instant from) {
        try {
            var keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            var names = desired.dnsNames().stream()
                    .map(name -> new GeneralName(GeneralName.dNSName, name))
                    .toArray(GeneralName[]::new);
            var signer = key(issuer);
            var algorithm = signer.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
            var certificate = new JcaX509v3CertificateBuilder(
                            read(issuer).getSubjectX500Principal(),
                            new BigInteger(127, new SecureRandom()),
                            Date.from(from),
                            Date.from(from.plus(Duration.ofDays(desired.days()))),
                            new X500Principal(""),
                            keys.getPublic())
                    .addExtension(Extension.subjectAlternativeName, true, new GeneralNames(names))
                    .build(new JcaContentSignerBuilder(algorithm).build(signer));
            return new SecretBuilder()
                    .withType("kubernetes.io/tls")
                    .addToStringData("tls.crt", pem("CERTIFICATE", certificate.getEncoded()))
                    .addToStringData("tls.key", pem("PRIVATE KEY", keys.getPrivate().getEncoded()))
                    .build();
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("Secret %s cannot sign: %s".formatted(name(issuer), e.getMessage()), e);
        }
    }

    /** Returns whether the certificate has this issuer, these names and this validity period. */
    static boolean isFor(Certificate.Spec desired, Secret issuer, Secret pair) {
        try {
            var existing = read(pair);
            existing.verify(read(issuer).getPublicKey());
            var names = existing.getSubjectAlternativeNames().stream().map(name -> name.get(1)).toList();
            return names.equals(desired.dnsNames()) && validity(existing).toDays() == desired.days();
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the time at which a third of the validity period remains. */
    static Instant renewal(Secret pair) {
        return expiry(pair).minus(validity(read(pair)).dividedBy(3));
    }

    static Instant expiry(Secret pair) {
        return read(pair).getNotAfter().toInstant();
    }

    private static Duration validity(X509Certificate certificate) {
        return Duration.between(certificate.getNotBefore().toInstant(), certificate.getNotAfter().toInstant());
    }

    private static X509Certificate read(Secret pair) {
        try {
            var pem = new ByteArrayInputStream(text(pair, "tls.crt").getBytes(StandardCharsets.US_ASCII));
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
        } catch (CertificateException e) {
            throw new IllegalStateException("tls.crt of Secret %s is not a certificate".formatted(name(pair)), e);
        }
    }

    private static PrivateKey key(Secret pair) throws IOException {
        var converter = new JcaPEMKeyConverter();
        return switch (new PEMParser(new StringReader(text(pair, "tls.key"))).readObject()) {
            case PEMKeyPair keys -> converter.getPrivateKey(keys.getPrivateKeyInfo());
            case PrivateKeyInfo key -> converter.getPrivateKey(key);
            case null, default -> throw new IOException("tls.key is not a private key");
        };
    }

    static String pem(String type, byte[] content) throws IOException {
        var text = new StringWriter();
        try (var pem = new PemWriter(text)) {
            pem.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }
}
