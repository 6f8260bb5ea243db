package io.davit.etcd.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.CertificateDirectory;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.etcd.EtcdServer;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEtcd
class EtcdTlsTest {

    private static final byte[] EMPTY_PEM = {};

    @TempDir
    private static Path folder;

    private static EtcdServer etcd;

    @BeforeAll
    static void start() throws Exception {
        var _ = Keyring.in(folder, HostNames.ofThisMachine(), Clock.systemUTC());
        CertificateDirectory.open(folder, Clock.systemUTC()).makeForEtcd(HostNames.ofThisMachine());
        etcd = EtcdServer.startSecure(Files.createDirectory(folder.resolve("server")), folder);
    }

    @AfterAll
    static void stop() {
        etcd.close();
    }

    private static byte[] readPkiFile(String file) throws IOException {
        return Files.readAllBytes(folder.resolve(file));
    }

    @Test
    void authenticatesWithAClientCertificate() throws IOException {
        EtcdTls tls = EtcdTls.fromPem(
                readPkiFile("etcd/ca.crt"),
                readPkiFile("apiserver-etcd-client.crt"),
                readPkiFile("apiserver-etcd-client.key"));
        try (MemberClient member = MemberClient.forEndpoint(etcd.url(), tls)) {
            assertThat(member.status().isLeader()).isTrue();
        }
    }

    @Test
    void reportsWhichCertificateIsUntrusted() throws IOException {
        try (MemberClient stranger = MemberClient.forEndpoint(
                        etcd.url(), EtcdTls.fromPem(readPkiFile("ca.crt"), EMPTY_PEM, EMPTY_PEM));
                MemberClient nobody = MemberClient.forEndpoint(
                        etcd.url(), EtcdTls.fromPem(readPkiFile("etcd/ca.crt"), EMPTY_PEM, EMPTY_PEM))) {
            assertThatThrownBy(stranger::status)
                    .hasMessageContaining(etcd.url())
                    .hasMessageContaining("certif");
            assertThatThrownBy(nobody::status).hasMessageContaining(etcd.url());
        }
    }

    @Test
    void rejectsAnInvalidCertificate() {
        assertThatThrownBy(() -> EtcdTls.fromPem(new byte[] {1, 2, 3}, EMPTY_PEM, EMPTY_PEM))
                .isInstanceOf(EtcdException.class)
                .hasMessageContaining("invalid etcd certificates");
    }
}
