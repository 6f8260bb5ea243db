package io.davit.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.pki.CertificateDirectory;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.storage.Outcome;
import io.davit.storage.StoreException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@NeedsEtcd
@Timeout(60)
class SecureEtcdTest {

    @TempDir
    static Path tempDir;

    private static Path certificates;
    private static LocalEtcd etcd;

    @BeforeAll
    static void startEtcd() {
        certificates = tempDir.resolve("pki");
        var unused = Keyring.in(certificates, HostNames.ofThisMachine(), Clock.systemUTC());
        CertificateDirectory.open(certificates, Clock.systemUTC()).makeForEtcd(HostNames.ofThisMachine());
        etcd = LocalEtcd.startSecure(tempDir.resolve("etcd"), certificates);
    }

    @AfterAll
    static void stopEtcd() {
        etcd.close();
    }

    @Test
    void authenticatesWithAClientCertificate() {
        try (EtcdStore store = EtcdStore.open(tlsOptions("etcd/ca", "apiserver-etcd-client"))) {
            assertThat(store.compareAndSet("/registry/a", 0, new byte[1])).isInstanceOf(Outcome.Committed.class);
        }
    }

    @Test
    void reportsUntrustedServerCertificate() {
        assertThatThrownBy(() -> EtcdStore.open(tlsOptions("ca", "apiserver-etcd-client")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(etcd.url().toString())
                .hasMessageContaining("certif");
    }

    @Test
    void failsToConnectWithoutClientCertificate() {
        assertThatThrownBy(() -> EtcdStore.open(tlsOptions("etcd/ca", null)))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(etcd.url().toString());
    }

    @Test
    void reportsAnUnusableTlsFile() {
        assertThatThrownBy(() -> EtcdStore.open(tlsOptions("missing", null)))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("missing.crt");
    }

    private static EtcdOptions tlsOptions(String caName, @Nullable String client) {
        return new EtcdOptions(
                List.of(etcd.url()),
                certificates.resolve(caName + ".crt"),
                client == null ? null : certificates.resolve(client + ".crt"),
                client == null ? null : certificates.resolve(client + ".key"),
                "/registry");
    }
}
