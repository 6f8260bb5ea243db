package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CommonFilesTest {

    @TempDir
    Path tempDir;

    @Test
    void sharesCaAndSigningKeysButNotServingCertificate() throws Exception {
        Keyring first = createFullKeyring("first");
        Path second = tempDir.resolve("second");
        CommonFiles.write(second, CommonFiles.read(tempDir.resolve("first")));
        Keyring other = Keyring.in(second, HostNames.ofThisMachine(), Clock.systemUTC());

        assertThat(other.authority()).isEqualTo(first.authority());
        assertThat(other.frontProxy().authority()).isEqualTo(first.frontProxy().authority());
        assertThat(other.accountKeys().signing()).isEqualTo(first.accountKeys().signing());
        assertThat(other.serving()).isNotEqualTo(first.serving());
        other.serving().certificate().verify(first.authority().getPublicKey());
        CertificateDirectory.open(second, Clock.systemUTC()).makeForEtcd(HostNames.ofThisMachine());
        assertThat(Files.readString(second.resolve("etcd/ca.crt")))
                .isEqualTo(Files.readString(tempDir.resolve("first/etcd/ca.crt")));
    }

    @Test
    void neverReplacesTheKeysOfAnotherCluster() {
        createFullKeyring("first");
        createFullKeyring("second");
        Map<String, String> files = CommonFiles.read(tempDir.resolve("first"));

        assertThatThrownBy(() -> CommonFiles.write(tempDir.resolve("second"), files))
                .isInstanceOf(PkiException.class)
                .hasMessageContaining("certificates of another cluster");
        CommonFiles.write(tempDir.resolve("first"), files);
    }

    @Test
    void rejectsIncompleteFileSet() {
        createFullKeyring("first");
        Map<String, String> files = new TreeMap<>(CommonFiles.read(tempDir.resolve("first")));
        files.remove("sa.key");

        assertThatThrownBy(() -> CommonFiles.write(tempDir.resolve("second"), files))
                .hasMessageContaining("sa.key");
        assertThat(tempDir.resolve("second")).doesNotExist();
    }

    private Keyring createFullKeyring(String name) {
        Keyring keyring = Keyring.in(tempDir.resolve(name), HostNames.ofThisMachine(), Clock.systemUTC());
        keyring.frontProxy().authority();
        keyring.accountKeys().signing();
        CertificateDirectory.open(tempDir.resolve(name), Clock.systemUTC()).makeForEtcd(HostNames.ofThisMachine());
        return keyring;
    }
}
