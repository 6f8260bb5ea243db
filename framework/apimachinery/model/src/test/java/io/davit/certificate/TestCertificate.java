package io.davit.certificate;

import static io.davit.model.x509.DerElement.EXPLICIT_0;
import static io.davit.model.x509.DerElement.OCTET_STRING;
import static io.davit.model.x509.DerElement.SEQUENCE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.davit.model.x509.CertificateParser;
import io.davit.model.x509.DerElement;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/** A certificate with its key. Its names may be empty, which both the JDK and BouncyCastle refuse to issue. */
public final class TestCertificate {

    private final X500Principal subject;
    private final PrivateKey key;
    private final byte[] encoded;

    private TestCertificate(X500Principal subject, PrivateKey key, byte[] encoded) {
        this.subject = subject;
        this.key = key;
        this.encoded = encoded;
    }

    /** Starts a certificate for {@code 127.0.0.1} and {@code localhost} that is not a CA. The subject may be empty. */
    public static Builder withSubject(String subject) {
        return new Builder(new X500Principal(subject));
    }

    /** Returns what cert-manager issues for kubebuilder's scaffold. */
    public static TestCertificate ofKubebuilder() {
        return withSubject("").selfSigned();
    }

    public PrivateKey key() {
        return key;
    }

    public byte[] encoded() {
        return encoded.clone();
    }

    public X509Certificate certificate() {
        try {
            return CertificateParser.parse(encoded).getFirst();
        } catch (CertificateException e) {
            throw new IllegalStateException(e);
        }
    }

    public String pem() {
        return pem("CERTIFICATE", encoded);
    }

    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content));
    }

    /** The fields of a certificate. */
    public static final class Builder {

        private static final DerElement VERSION_3 = DerElement.of(EXPLICIT_0, List.of(hex("020102")));
        private static final DerElement ECDSA_WITH_SHA256 = hex("300a06082a8648ce3d040302");
        private static final DerElement BASIC_CONSTRAINTS = hex("0603551d13");
        private static final DerElement SUBJECT_ALT_NAME = hex("0603551d11");
        private static final DerElement LOOPBACK_ADDRESS = hex("87047f000001");
        private static final DerElement TRUE = hex("0101ff");
        private static final int INTEGER = 0x02;
        private static final int BIT_STRING = 0x03;
        private static final int GENERALIZED_TIME = 0x18;
        private static final int DNS_NAME = 0x82;
        private static final int EXTENSIONS = 0xa3;

        private final X500Principal subject;
        private final KeyPair keys = generateKeys();
        private List<DerElement> hosts = List.of(LOOPBACK_ADDRESS, dnsName("localhost"));
        private boolean criticalHosts = true;
        private boolean ca;
        private Instant notAfter = Instant.now().plus(Duration.ofDays(1));

        private Builder(X500Principal subject) {
            this.subject = subject;
        }

        /** Makes it a CA without subject alternative names. */
        public Builder ca() {
            ca = true;
            hosts = List.of();
            return this;
        }

        public Builder onlyFor(String host) {
            hosts = List.of(dnsName(host));
            return this;
        }

        public Builder nonCriticalHosts() {
            criticalHosts = false;
            return this;
        }

        public Builder expired() {
            notAfter = Instant.now().minus(Duration.ofDays(1));
            return this;
        }

        public TestCertificate selfSigned() {
            return sign(subject, keys.getPrivate());
        }

        public TestCertificate issuedBy(TestCertificate issuer) {
            return sign(issuer.subject, issuer.key);
        }

        private TestCertificate sign(X500Principal issuer, PrivateKey issuerKey) {
            DerElement signed = sequence(
                    VERSION_3,
                    primitive(
                            INTEGER, BigInteger.valueOf(System.nanoTime()).abs().toByteArray()),
                    ECDSA_WITH_SHA256,
                    DerElement.parse(issuer.getEncoded()),
                    sequence(time(notAfter.minus(Duration.ofDays(2))), time(notAfter)),
                    DerElement.parse(subject.getEncoded()),
                    DerElement.parse(keys.getPublic().getEncoded()),
                    extensions());
            try {
                Signature signer = Signature.getInstance("SHA256withECDSA");
                signer.initSign(issuerKey);
                signer.update(signed.encoded());
                byte[] signature = signer.sign();
                byte[] bits = ByteBuffer.allocate(signature.length + 1)
                        .put((byte) 0)
                        .put(signature)
                        .array();
                return new TestCertificate(
                        subject,
                        keys.getPrivate(),
                        sequence(signed, ECDSA_WITH_SHA256, primitive(BIT_STRING, bits))
                                .encoded());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        private DerElement extensions() {
            List<DerElement> all = new ArrayList<>();
            all.add(extension(BASIC_CONSTRAINTS, true, ca ? sequence(TRUE) : sequence()));
            if (!hosts.isEmpty()) {
                all.add(extension(SUBJECT_ALT_NAME, criticalHosts, DerElement.of(SEQUENCE, hosts)));
            }
            return DerElement.of(EXTENSIONS, List.of(DerElement.of(SEQUENCE, all)));
        }

        private static DerElement extension(DerElement oid, boolean critical, DerElement value) {
            DerElement wrapped = DerElement.of(OCTET_STRING, List.of(value));
            return critical ? sequence(oid, TRUE, wrapped) : sequence(oid, wrapped);
        }

        private static KeyPair generateKeys() {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(256);
                return generator.generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }

        private static DerElement time(Instant instant) {
            String text = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").format(instant.atOffset(ZoneOffset.UTC));
            return primitive(GENERALIZED_TIME, text.getBytes(US_ASCII));
        }

        private static DerElement dnsName(String name) {
            return primitive(DNS_NAME, name.getBytes(US_ASCII));
        }

        private static DerElement sequence(DerElement... children) {
            return DerElement.of(SEQUENCE, List.of(children));
        }

        /** The content must be shorter than 128 bytes. */
        private static DerElement primitive(int tag, byte[] content) {
            return hex(
                    "%02x%02x%s".formatted(tag, content.length, HexFormat.of().formatHex(content)));
        }

        private static DerElement hex(String digits) {
            return DerElement.parse(HexFormat.of().parseHex(digits));
        }
    }
}
