package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.SigningRequest.NameKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;

class SignerTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final List<String> CLIENT_USAGES = List.of("client auth", "digital signature");

    private final Keyring keyring =
            Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.fixed(NOW, ZoneOffset.UTC));
    private final KeyPair keyPair = CertificateAuthority.newKeyPair();

    @Test
    void copiesSubjectSansAndPublicKeyFromCsr() throws Exception {
        SigningRequest request = SigningRequest.fromPem(createCsrPem(keyPair, keyPair, "O=devs+O=ops,CN=jane"));

        X509Certificate signed = keyring.signer().sign(request, CLIENT_USAGES, Duration.ofHours(1), NOW);

        signed.verify(keyring.authority().getPublicKey());
        assertThat(request.commonName()).isEqualTo("jane");
        assertThat(request.organizations()).containsExactlyInAnyOrder("devs", "ops");
        assertThat(request.names()).containsExactly(NameKind.DNS, NameKind.ADDRESS);
        assertThat(signed.getPublicKey()).isEqualTo(keyPair.getPublic());
        assertThat(signed.getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactly("one.example.com", "192.0.2.1");
        assertThat(signed.getNotAfter().toInstant()).isEqualTo(NOW.plusSeconds(3600));
        assertThat(signed.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(signed.getKeyUsage()).startsWith(true, false);
    }

    @Test
    void neverIssuesACaCertificate() throws Exception {
        SigningRequest request = SigningRequest.fromPem(createCsrPem(keyPair, keyPair, "CN=jane"));

        X509Certificate signed = keyring.signer().sign(request, CLIENT_USAGES, Duration.ofDays(36500), NOW);

        assertThat(signed.getBasicConstraints()).isEqualTo(-1);
        assertThat(signed.getNotAfter()).isEqualTo(keyring.authority().getNotAfter());
    }

    @Test
    void rejectsACsrSignedWithAnotherKey() throws Exception {
        byte[] stolen = createCsrPem(keyPair, CertificateAuthority.newKeyPair(), "CN=jane");

        assertThatThrownBy(() -> SigningRequest.fromPem(stolen))
                .isInstanceOf(PkiException.class)
                .hasMessage("the request's signature does not match its public key");
    }

    @Test
    void rejectsAMalformedCsr() {
        assertThatThrownBy(() -> SigningRequest.fromPem("hello".getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(PkiException.class)
                .hasMessage("PEM block type must be CERTIFICATE REQUEST");
        assertThatThrownBy(() -> SigningRequest.fromPem(toPem(new byte[] {0x30, 1, 0})))
                .isInstanceOf(PkiException.class)
                .hasMessageStartingWith("the request cannot be read: ");
    }

    /** The CSR also requests to be a CA. */
    private static byte[] createCsrPem(KeyPair pair, KeyPair signing, String subject)
            throws IOException, OperatorCreationException {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
            new GeneralName(GeneralName.dNSName, "one.example.com"), new GeneralName(GeneralName.iPAddress, "192.0.2.1")
        }));
        Extensions all = extensions.generate();
        return toPem(new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), pair.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, all)
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signing.getPrivate()))
                .getEncoded());
    }

    private static byte[] toPem(byte[] der) {
        String text = "-----BEGIN CERTIFICATE REQUEST-----\n"
                + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END CERTIFICATE REQUEST-----\n";
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
