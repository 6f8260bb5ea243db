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

    private static final byte[] NONE = {};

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

    private static byte[] read(String file) throws IOException {
        return Files.readAllBytes(folder.resolve(file));
    }

    @Test
    void authenticatesWithAClientCertificate() throws IOException {
        EtcdTls tls =
                EtcdTls.of(read("etcd/ca.crt"), read("apiserver-etcd-client.crt"), read("apiserver-etcd-client.key"));
        try (MemberClient member = MemberClient.forEndpoint(etcd.url(), tls)) {
            assertThat(member.status().isLeader()).isTrue();
        }
    }

    @Test
    void reportsWhichCertificateIsUntrusted() throws IOException {
        try (MemberClient stranger = MemberClient.forEndpoint(etcd.url(), EtcdTls.of(read("ca.crt"), NONE, NONE));
                MemberClient nobody =
                        MemberClient.forEndpoint(etcd.url(), EtcdTls.of(read("etcd/ca.crt"), NONE, NONE))) {
            assertThatThrownBy(stranger::status)
                    .hasMessageContaining(etcd.url())
                    .hasMessageContaining("certif");
            assertThatThrownBy(nobody::status).hasMessageContaining(etcd.url());
        }
    }

    @Test
    void rejectsAnInvalidCertificate() {
        assertThatThrownBy(() -> EtcdTls.of(new byte[] {1, 2, 3}, NONE, NONE))
                .isInstanceOf(EtcdException.class)
                .hasMessageContaining("invalid etcd certificates");
    }
}
