package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateDirectoryTest {

    private static final HostNames HOSTS = HostNames.of(List.of("localhost", "192.0.2.7"));

    @TempDir
    Path tempDir;

    @Test
    void issuesClientCertificatesWithGroups() throws Exception {
        Keyring keyring = Keyring.in(tempDir.resolve("pki"), HOSTS, Clock.systemUTC());

        Credential jane = openDirectory(Clock.systemUTC()).issue("jane", List.of("dev", "ops, night"));

        jane.certificate().verify(keyring.authority().getPublicKey());
        assertThat(jane.owner()).isEqualTo("jane");
        assertThat(jane.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=jane,O=ops\\, night,O=dev");
        assertThat(jane.certificate().getExtendedKeyUsage())
                .as("for clients only")
                .containsExactly("1.3.6.1.5.5.7.3.2");
    }

    @Test
    void aRunningServerReloadsRenewedCertificates() throws Exception {
        Keyring keyring = Keyring.in(tempDir.resolve("pki"), HOSTS, Clock.systemUTC());
        List<String> notifications = new ArrayList<>();
        keyring.whenRenewed(() -> notifications.add("renewed"));
        assertThat(keyring.renew()).isFalse();
        X509Certificate before = keyring.serving().certificate();
        Files.setLastModifiedTime(tempDir.resolve("pki/apiserver.crt"), FileTime.from(Instant.EPOCH));
        assertThat(keyring.renew()).as("a new time").isTrue();

        X509Certificate renewed = openDirectory(Clock.systemUTC()).renew("apiserver");

        assertThat(keyring.renew()).isTrue();
        assertThat(keyring.renew()).isFalse();
        assertThat(keyring.serving().certificate()).isEqualTo(renewed).isNotEqualTo(before);
        assertThat(renewed.getPublicKey()).isEqualTo(before.getPublicKey());
        assertThat(renewed.getSubjectAlternativeNames()).hasSameElementsAs(before.getSubjectAlternativeNames());
        assertThat(notifications).hasSize(2);
    }

    @Test
    void aRenewedCaStillVerifiesOldCertificates() throws Exception {
        Keyring keyring = Keyring.in(tempDir.resolve("pki"), HOSTS, Clock.systemUTC());
        X509Certificate renewed = openDirectory(Clock.offset(Clock.systemUTC(), Duration.ofDays(2)))
                .renew("ca");

        assertThat(renewed.getNotAfter()).isAfter(keyring.authority().getNotAfter());
        keyring.administrator().certificate().verify(renewed.getPublicKey());
    }

    @Test
    void issuesEtcdCertificatesOnlyOnRequest() throws Exception {
        Keyring.in(tempDir.resolve("pki"), HOSTS, Clock.systemUTC());
        CertificateDirectory directory = openDirectory(Clock.systemUTC());
        assertThat(directory.names()).containsExactly("ca", "apiserver", "admin");

        directory.makeForEtcd(HOSTS);

        assertThat(directory.names())
                .containsExactly(
                        "ca",
                        "apiserver",
                        "admin",
                        "etcd/ca",
                        "etcd/server",
                        "etcd/peer",
                        "etcd/healthcheck-client",
                        "apiserver-etcd-client");
        X509Certificate ca = directory.certificate("etcd/ca");
        X509Certificate server = directory.certificate("etcd/server");
        server.verify(ca.getPublicKey());
        assertThat(HostNames.of(server)).isEqualTo(HOSTS);
        assertThat(server.getExtendedKeyUsage()).as("for servers and clients").hasSize(2);
        assertThat(Credential.owner(directory.certificate("apiserver-etcd-client")))
                .isEqualTo("kube-apiserver-etcd-client");

        X509Certificate renewed = directory.renew("etcd/server");
        assertThat(renewed).isNotEqualTo(server);
        assertThat(renewed.getPublicKey()).isEqualTo(server.getPublicKey());
        assertThat(HostNames.of(renewed)).isEqualTo(HOSTS);
        renewed.verify(directory.renew("etcd/ca").getPublicKey());
    }

    @Test
    void reportsMissingPkiDirectoryWithHint() {
        assertThatThrownBy(() -> openDirectory(Clock.systemUTC()))
                .isInstanceOf(PkiException.class)
                .hasMessage("there are no certificates in " + tempDir.resolve("pki")
                        + ": ./davit up generates them; specify its data directory with --data");
    }

    private CertificateDirectory openDirectory(Clock clock) {
        return CertificateDirectory.open(tempDir.resolve("pki"), clock);
    }
}
