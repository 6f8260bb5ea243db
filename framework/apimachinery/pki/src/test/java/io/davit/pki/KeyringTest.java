package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyringTest {

    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final HostNames HOSTS = HostNames.of(List.of("localhost", "127.0.0.1", "::1", "10.0.0.1"));

    @TempDir
    Path tempDir;

    private Path pkiDir;

    @BeforeEach
    void setUp() {
        pkiDir = tempDir.resolve("data/pki");
    }

    @Test
    void administratorIsAMemberOfSystemMasters() {
        X509Certificate certificate = openKeyring().administrator().certificate();

        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=kubernetes-admin,O=system:masters");
    }

    @Test
    void usesExternalCertificatesWithoutRenewingOrIssuing() {
        Keyring created = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());

        Keyring keyring = new Keyring(created.authority(), created.serving(), created.administrator());

        assertThat(keyring.servingWithAuthority()).isEqualTo(created.servingWithAuthority());
        assertThat(keyring.administrator()).isEqualTo(created.administrator());
        assertThat(keyring.renew()).isFalse();
        assertThatThrownBy(() -> keyring.client("jane", List.of())).hasMessageContaining("does not have the CA key");
    }

    @Test
    void includesAllHostsInServingCertificateSans() throws Exception {
        X509Certificate certificate = openKeyring().serving().certificate();

        assertThat(certificate.getSubjectAlternativeNames())
                .extracting(name -> String.valueOf(name.get(1)))
                .containsExactlyInAnyOrder("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1", "10.0.0.1");
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
    }

    @Test
    void allCertificatesAreSignedByTheCa() throws Exception {
        KeyringContents keyring = openKeyring();

        keyring.serving().certificate().verify(keyring.ca().getPublicKey());
        keyring.administrator().certificate().verify(keyring.ca().getPublicKey());
        assertThat(keyring.ca().getBasicConstraints()).isGreaterThanOrEqualTo(0);
        assertThat(keyring.serving().certificate().getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void reusesCertificatesAfterARestart() {
        assertThat(openKeyring()).isEqualTo(openKeyring());
    }

    @Test
    void filesAreReadableOnlyByTheOwner() throws IOException {
        openKeyring();

        try (Stream<Path> files = Files.list(pkiDir)) {
            assertThat(files)
                    .hasSize(6)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void renewsAnExpiringCertificateWithTheSameKey() {
        KeyringContents first = openKeyring();

        KeyringContents later = openKeyringAt(NOW.plus(Duration.ofDays(320)));

        assertThat(later.ca()).isEqualTo(first.ca());
        assertThat(later.serving().certificate()).isNotEqualTo(first.serving().certificate());
        assertThat(later.serving().key()).isEqualTo(first.serving().key());
        assertThat(later.administrator().certificate().getNotAfter().toInstant())
                .isEqualTo(NOW.plus(Duration.ofDays(320 + 365)));
        assertThat(openKeyringAt(NOW.plus(Duration.ofDays(321)))).isEqualTo(later);
    }

    @Test
    void renewsAnExpiringCaAndKeepsOldCertificatesValid() throws Exception {
        KeyringContents first = openKeyring();

        KeyringContents later = openKeyringAt(NOW.plus(Duration.ofDays(9 * 365)));

        assertThat(later.ca()).isNotEqualTo(first.ca());
        assertThat(later.ca().getSubjectX500Principal()).isEqualTo(first.ca().getSubjectX500Principal());
        later.serving().certificate().verify(first.ca().getPublicKey());
        first.administrator().certificate().verify(later.ca().getPublicKey());
    }

    @Test
    void reissuesNotYetValidCertificatesWithTheSameKeys() throws Exception {
        KeyringContents ahead = openKeyringAt(NOW.plus(Duration.ofDays(400)));

        KeyringContents now = openKeyring();

        for (X509Certificate certificate : List.of(
                now.ca(), now.serving().certificate(), now.administrator().certificate())) {
            certificate.checkValidity(Date.from(NOW));
        }
        assertThat(now.serving().key()).isEqualTo(ahead.serving().key());
        assertThat(now.administrator().key()).isEqualTo(ahead.administrator().key());
        now.serving().certificate().verify(ahead.ca().getPublicKey());
        assertThat(openKeyring()).isEqualTo(now);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renewsCertificatesAtRuntimeAndNotifiesListeners(boolean persistent) throws Exception {
        Instant[] now = {NOW};
        Clock clock = ((InstantSource) () -> now[0]).withZone(ZoneOffset.UTC);
        Keyring keyring = persistent ? Keyring.in(pkiDir, HOSTS, clock) : Keyring.inMemory(HOSTS, clock);
        KeyringContents first = KeyringContents.of(keyring);
        List<KeyringContents> notifications = new ArrayList<>();
        keyring.whenRenewed(() -> notifications.add(KeyringContents.of(keyring)));

        assertThat(keyring.renew()).isFalse();
        now[0] = NOW.plus(Duration.ofDays(310));
        assertThat(keyring.renew()).isTrue();
        assertThat(keyring.renew()).isFalse();

        KeyringContents second = KeyringContents.of(keyring);
        assertThat(notifications).containsExactly(second);
        assertThat(second.ca()).isEqualTo(first.ca());
        assertThat(second.serving().key()).isEqualTo(first.serving().key());
        assertThat(second.administrator().certificate().getNotAfter().toInstant())
                .isEqualTo(now[0].plus(Duration.ofDays(365)));

        now[0] = NOW.minus(Duration.ofDays(1));
        assertThat(keyring.renew()).isTrue();
        keyring.authority().checkValidity(Date.from(now[0]));
        keyring.serving().certificate().checkValidity(Date.from(now[0]));
    }

    @Test
    void capsCertificateExpiryAtTheCaExpiry() {
        CertificateAuthority ca = CertificateAuthority.create("davit-ca", NOW);

        Credential late = ca.issueClientCertificate(
                CertificateAuthority.newKeyPair(), "a", List.of("b"), NOW.plus(Duration.ofDays(3600)));

        assertThat(late.certificate().getNotAfter())
                .isEqualTo(ca.credential().certificate().getNotAfter());
    }

    @Test
    void reissuesTheServingCertificateForANewHost() {
        KeyringContents first = openKeyring();

        HostNames more = HOSTS.and(HostNames.of(List.of("api.example.com")));
        KeyringContents second = KeyringContents.of(Keyring.in(pkiDir, more, clockAt(NOW)));

        assertThat(second.serving()).isNotEqualTo(first.serving());
        assertThat(second.administrator()).isEqualTo(first.administrator());
        assertThat(KeyringContents.of(Keyring.in(pkiDir, more, clockAt(NOW)))).isEqualTo(second);
    }

    @Test
    void openIssuesTheAdminCertificateLazily() {
        Keyring keyring = Keyring.open(pkiDir, HOSTS, clockAt(NOW));
        assertThat(pkiDir.resolve("admin.crt")).doesNotExist();

        Credential administrator = keyring.administrator();

        assertThat(openKeyring().administrator()).isEqualTo(administrator);
        assertThat(keyring.renew()).as("nobody else has changed anything").isFalse();
    }

    @Test
    void reissuesAMissingClientCertificate() throws IOException {
        KeyringContents first = openKeyring();
        Files.delete(pkiDir.resolve("admin.crt"));

        KeyringContents second = openKeyring();

        assertThat(second.administrator()).isNotEqualTo(first.administrator());
        assertThat(openKeyring()).isEqualTo(second);
    }

    @Test
    void removesAPartiallyWrittenPkiDirectory() throws IOException {
        Path unfinished = tempDir.resolve("data/pki.new");
        Files.createDirectories(unfinished);
        Files.writeString(unfinished.resolve("ca.key"), "half");

        assertThat(openKeyring()).isEqualTo(openKeyring());
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void replacesEcAdminKeyWithRsaKey() throws Exception {
        KeyringContents first = openKeyring();
        CertificateAuthority ca = new CertificateAuthority(Credential.fromPem(
                Files.readAllBytes(pkiDir.resolve("ca.crt")), Files.readAllBytes(pkiDir.resolve("ca.key"))));
        Credential old = ca.issueAdminCertificate(CertificateAuthority.newKeyPair(), NOW);
        Files.writeString(pkiDir.resolve("admin.key"), old.keyPem());
        Files.writeString(pkiDir.resolve("admin.crt"), old.certificatePem());

        KeyringContents second = openKeyring();

        assertThat(second.administrator().key().getAlgorithm()).isEqualTo("RSA");
        assertThat(second.ca()).isEqualTo(first.ca());
        assertThat(openKeyring()).isEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.crt", "ca.key", "apiserver.crt", "apiserver.key", "admin.crt", "admin.key"})
    void reportsCorruptPemFile(String name) throws IOException {
        openKeyring();
        Files.writeString(pkiDir.resolve(name), "-----BEGIN nothing");

        assertOpenFailsWith(pkiDir.resolve(name) + " is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.crt", "ca.key"})
    void reportsAMissingCaKeyOrCertificate(String name) throws IOException {
        openKeyring();
        Files.delete(pkiDir.resolve(name));

        assertOpenFailsWith(pkiDir.resolve(name) + " is missing");
    }

    @Test
    void rejectsKeyThatDoesNotMatchCertificate() throws IOException {
        openKeyring();
        Files.copy(pkiDir.resolve("admin.key"), pkiDir.resolve("ca.key"), StandardCopyOption.REPLACE_EXISTING);

        assertOpenFailsWith(pkiDir.resolve("ca.key") + " does not match " + pkiDir.resolve("ca.crt"));
    }

    @Test
    void rejectsCertificateSignedByDifferentCa() throws IOException {
        openKeyring();
        Files.delete(pkiDir.resolve("ca.crt"));
        Files.delete(pkiDir.resolve("ca.key"));
        assertOpenFailsWith(pkiDir.resolve("ca.crt") + " is missing, but other certificates exist");

        Keyring.in(tempDir.resolve("other"), HOSTS, clockAt(NOW));
        Files.copy(tempDir.resolve("other/ca.crt"), pkiDir.resolve("ca.crt"));
        Files.copy(tempDir.resolve("other/ca.key"), pkiDir.resolve("ca.key"));
        assertOpenFailsWith(pkiDir.resolve("apiserver.crt") + " was not signed by " + pkiDir.resolve("ca.crt"));
    }

    @Test
    void doesNotModifyADirectoryWithUnrelatedFiles() throws IOException {
        Files.createDirectories(pkiDir);
        Files.writeString(pkiDir.resolve("diary.txt"), "mine");

        assertOpenFailsWith(pkiDir + " contains files that Davit did not create");
    }

    @Test
    void reportsConciseErrorWhenDataDirectoryIsAFile() throws IOException {
        Files.writeString(tempDir.resolve("data"), "a file");

        assertThatThrownBy(this::openKeyring)
                .isInstanceOf(PkiException.class)
                .hasMessageContaining(tempDir.resolve("data").toString())
                .hasMessageNotContaining("\n")
                .hasMessageNotContaining("Exception");
    }

    @Test
    void inMemoryCertificatesAreSignedByTheCa() throws Exception {
        Keyring keyring = Keyring.inMemory(HOSTS, clockAt(NOW));

        keyring.serving().certificate().verify(keyring.authority().getPublicKey());
        keyring.administrator().certificate().verify(keyring.authority().getPublicKey());
    }

    @Test
    void omitsInvalidHosts() {
        assertThat(HostNames.of(List.of("my_pc", "-x", "", "Example.COM", "10.0.0.1")))
                .isEqualTo(new HostNames(Set.of("example.com"), Set.of("10.0.0.1")));
    }

    private void assertOpenFailsWith(String prefix) {
        assertThatThrownBy(this::openKeyring)
                .isInstanceOf(PkiException.class)
                .hasMessageStartingWith(prefix)
                .hasMessageContaining("delete " + pkiDir)
                .hasMessageNotContaining("\n");
    }

    private KeyringContents openKeyring() {
        return openKeyringAt(NOW);
    }

    private KeyringContents openKeyringAt(Instant now) {
        return KeyringContents.of(Keyring.in(pkiDir, HOSTS, clockAt(now)));
    }

    private static Clock clockAt(Instant now) {
        return Clock.fixed(now, ZoneOffset.UTC);
    }

    /** A keyring's contents, for comparison. */
    private record KeyringContents(X509Certificate ca, Credential serving, Credential administrator) {

        static KeyringContents of(Keyring keyring) {
            return new KeyringContents(keyring.authority(), keyring.serving(), keyring.administrator());
        }
    }
}
