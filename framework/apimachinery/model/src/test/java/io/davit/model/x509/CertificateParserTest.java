package io.davit.model.x509;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.certificate.TestCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SignatureException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class CertificateParserTest {

    /** From {@code openssl req -x509 -subj / -sigopt rsa_padding_mode:pss}. */
    private static final String RSA_PSS_CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIDYTCCAhSgAwIBAgIUdk9WqfsYTTzSsGdPIgCbCLxm2xUwQgYJKoZIhvcNAQEK
            MDWgDzANBglghkgBZQMEAgEFAKEcMBoGCSqGSIb3DQEBCDANBglghkgBZQMEAgEF
            AKIEAgIA3jAAMB4XDTI3MDEwMzA5MDcyM1oXDTI3MDIwMjA5MDcyM1owADCCASIw
            DQYJKoZIhvcNAQEBBQADggEPADCCAQoCggEBAK+J3HpY7B0rx9ovQgS6i7/CvsDW
            E8WV3Q52DjA7bO042+2iuudqZLcmsGFDQXuCJ1pyVapo7DcqJufCcYccj1ADtj0c
            MwFz2GewehQYXd4enDttxg7qtEIiU1f4eN3AB+fDgNqDXMDFI+l4JrOZmh08obhh
            y0AjLWQbL/htUPLb/2jDHJLHAFuE7WRljcWWZxMFK8y/cFzQewkziTw8kupgbjCS
            i2xqKzTyJJjTJ8hEHYabvsGk2BkSoqaBmr5In9AEDVl/IslZDpAwOwEdKay/jZJj
            /bw/B0vhzO2Kj8Nd2ReHlJa0bVRT3f8Pf3DQj0+4f1Pp7CbBHSardRFOJpcCAwEA
            AaNpMGcwHQYDVR0OBBYEFKX6s+Hm+2Uqr8Qe4uKW+J8En3zzMB8GA1UdIwQYMBaA
            FKX6s+Hm+2Uqr8Qe4uKW+J8En3zzMA8GA1UdEwEB/wQFMAMBAf8wFAYDVR0RBA0w
            C4IJbG9jYWxob3N0MEIGCSqGSIb3DQEBCjA1oA8wDQYJYIZIAWUDBAIBBQChHDAa
            BgkqhkiG9w0BAQgwDQYJYIZIAWUDBAIBBQCiBAICAN4DggEBAHdWa6b9vHR3XKbQ
            naG3H38dd+WmtJc33f6tnW49Ip1Z26M7OiDcc4FubsZsuWRXcByoqypSvjf3iNyK
            sFipbzimu1vnDG9+axvu0FFoBxOKflxgIat6FGxVbpYsnbXrp792qUMhniLPx5nX
            PolnfkHN7RRBfFhPxJMEOfVXTWb5JDSU63U7xeeHblGpg+ZZf0BA1mwoOzF1/28I
            /uTeA92jcDUSRAWnIZCBPDqzF4zC7NODILL/dyAj06pS5c1VtIxc4Mz5O6bKLBbY
            Zuyb8N/LB1QcgQrQCGTWlv3us2l0Cyi7FFUWYCTVTmo+SFoCvCg4Yc4wtj8E+cf8
            /xiQ7ho=
            -----END CERTIFICATE-----
            """;

    private final TestCertificate unnamed = TestCertificate.ofKubebuilder();
    private final TestCertificate named = TestCertificate.withSubject("CN=a").selfSigned();

    @Test
    void keepsTheEncodingAndTheEmptyNames() throws GeneralSecurityException {
        X509Certificate parsed = parse(unnamed.pem()).getFirst();

        assertThat(parsed.getEncoded()).isEqualTo(unnamed.encoded());
        assertThat(parsed.getIssuerX500Principal().getName()).isEmpty();
        assertThat(parsed.getSubjectX500Principal().getName()).isEmpty();
        assertThat(parsed.getSubjectAlternativeNames()).contains(List.of(2, "localhost"));
        assertThat(parsed.getNotAfter()).isInTheFuture();
    }

    @Test
    void readsABundleInOrderAndSkipsOtherBlocks() throws CertificateException {
        assertThat(parse("# a comment\n" + named.pem() + named.keyPem() + unnamed.pem()))
                .containsExactly(named.certificate(), unnamed.certificate());
    }

    @Test
    void verifiesTheSignatureOfTheOriginal() throws CertificateException {
        X509Certificate pss = parse(RSA_PSS_CERTIFICATE).getFirst();
        X509Certificate ecdsa = unnamed.certificate();

        assertThatCode(() -> pss.verify(pss.getPublicKey())).doesNotThrowAnyException();
        assertThatCode(() -> ecdsa.verify(ecdsa.getPublicKey())).doesNotThrowAnyException();
        assertThatThrownBy(() -> ecdsa.verify(named.certificate().getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }

    @Test
    void rejectsTruncatedDataAndDataWithoutCertificates() {
        byte[] encoded = unnamed.encoded();
        for (int length = 1; length < encoded.length; length++) {
            byte[] truncated = Arrays.copyOf(encoded, length);
            assertThatThrownBy(() -> CertificateParser.parse(truncated)).isInstanceOf(CertificateException.class);
        }
        for (String text : List.of(unnamed.pem() + named.pem().substring(0, 100), named.keyPem(), "text")) {
            assertThatThrownBy(() -> parse(text)).isInstanceOf(CertificateException.class);
        }
    }

    @Test
    void providerReadsOneCertificateAtATime() throws CertificateException {
        EmptyNameProvider.register();
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        ByteArrayInputStream in =
                new ByteArrayInputStream((named.pem() + unnamed.pem() + named.pem()).getBytes(US_ASCII));

        assertThat(factory.generateCertificate(in)).isEqualTo(named.certificate());
        assertThat(factory.generateCertificate(in)).isEqualTo(unnamed.certificate());
        assertThat(factory.generateCertificate(in)).isEqualTo(named.certificate());
        assertThatThrownBy(() -> factory.generateCertificate(in)).isInstanceOf(CertificateException.class);
    }

    @Test
    void providerMakesNoOtherTrustManagerAcceptEmptyNames() throws GeneralSecurityException, IOException {
        EmptyNameProvider.register();
        TestCertificate ca = TestCertificate.withSubject("CN=ca").ca().selfSigned();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", ca.certificate());
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        X509TrustManager jdk = (X509TrustManager) factory.getTrustManagers()[0];
        X509Certificate[] critical = {
            TestCertificate.withSubject("").issuedBy(ca).certificate()
        };
        X509Certificate[] nonCritical = {
            TestCertificate.withSubject("").nonCriticalHosts().issuedBy(ca).certificate()
        };

        jdk.checkServerTrusted(critical, "UNKNOWN");
        assertThatThrownBy(() -> jdk.checkServerTrusted(nonCritical, "UNKNOWN"))
                .isInstanceOf(CertificateException.class);
    }

    private static List<X509Certificate> parse(String pem) throws CertificateException {
        return CertificateParser.parse(pem.getBytes(US_ASCII));
    }
}
