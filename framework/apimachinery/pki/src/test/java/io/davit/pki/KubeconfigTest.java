package io.davit.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigTest {

    private static final Keyring KEYRING = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC());

    @TempDir
    Path tempDir;

    private final Kubeconfig kubeconfig =
            new Kubeconfig(URI.create("https://127.0.0.1:6443"), KEYRING.authority(), KEYRING.administrator());

    @Test
    void embedsCertificatesAndKeyAsPem() {
        String text = kubeconfig.text();

        assertThat(text)
                .contains(
                        "server: https://127.0.0.1:6443\n", "    namespace: \"default\"\n", "current-context: davit\n");
        assertThat(decodeEmbeddedData(text, "certificate-authority-data"))
                .isEqualTo(Pem.certificates(List.of(KEYRING.authority())));
        assertThat(decodeEmbeddedData(text, "client-certificate-data"))
                .isEqualTo(KEYRING.administrator().certificatePem());
    }

    @Test
    void encodesTheClientKeyAsPkcs1() throws Exception {
        String key = decodeEmbeddedData(kubeconfig.text(), "client-key-data");

        assertThat(key).startsWith("-----BEGIN RSA PRIVATE KEY-----\n").endsWith("\n-----END RSA PRIVATE KEY-----\n");
        assertThat(Pem.decodePrivateKey(key.getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(KEYRING.administrator().key());
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 2048})
    void rsaKeyEncodingMatchesBouncyCastle(int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(bits);
        PrivateKey key = generator.generateKeyPair().getPrivate();

        byte[] bare = RsaKey.toPkcs1(key);

        assertThat(bare)
                .isEqualTo(PrivateKeyInfo.getInstance(key.getEncoded())
                        .parsePrivateKey()
                        .toASN1Primitive()
                        .getEncoded());
        assertThat(Pem.decodePrivateKey(Pem.encodeClientKey(key).getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(key);
    }

    @Test
    void writesFileWithOwnerOnlyPermissions() throws IOException {
        Path file = tempDir.resolve("made/on/the/way/kubeconfig");

        kubeconfig.writeTo(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(file).hasContent(kubeconfig.text());
    }

    @Test
    void overwritesPreviouslyGeneratedKubeconfig() throws IOException {
        Path file = tempDir.resolve("kubeconfig");
        Files.writeString(file, "");
        kubeconfig.writeTo(file);
        Files.writeString(file, kubeconfig.text().replace("6443", "1234"));

        kubeconfig.writeTo(file);

        assertThat(file).hasContent(kubeconfig.text());
    }

    @Test
    void quotesTheExportCommandForTheShell() {
        assertThat(Kubeconfig.export(Path.of("/home/me/.davit/kubeconfig")))
                .isEqualTo("export KUBECONFIG=/home/me/.davit/kubeconfig");
        assertThat(Kubeconfig.export(Path.of("/my files/it's"))).isEqualTo("export KUBECONFIG='/my files/it'\\''s'");
    }

    @Test
    void neverReplacesAForeignKubeconfig() throws IOException {
        Path file = tempDir.resolve("config");
        String foreignKubeconfig =
                kubeconfig.text().replace("- name: davit\n  context", "- name: production\n  context");
        Files.writeString(file, foreignKubeconfig);

        assertThatThrownBy(() -> kubeconfig.writeTo(file))
                .isInstanceOf(PkiException.class)
                .hasMessageStartingWith(file + " has entries that Davit did not write");
        assertThat(file).hasContent(foreignKubeconfig);
    }

    @Test
    void keepsTheFileOfAUserWithTheNameOfAServiceAccount() {
        Path file = tempDir.resolve("ci.kubeconfig");
        fileOf("ci", "old").writeTo(file);
        fileOf("ci", "new").writeTo(file);

        assertThatThrownBy(
                        () -> fileOf("system:serviceaccount:shop:ci", "other").writeTo(file))
                .hasMessageStartingWith(
                        file + " has the credentials of ci, not those of system:serviceaccount:shop:ci");
        assertThat(file).content().contains("token: new");
    }

    private static KubeconfigFile fileOf(String user, String token) {
        return new KubeconfigFile(
                URI.create("https://127.0.0.1:6443"),
                List.of(),
                "",
                "",
                new KubeconfigFile.TokenUser(user, token),
                "shop");
    }

    @Test
    void neverReplacesAFileThatIsNotAKubeconfig() throws IOException {
        Path file = tempDir.resolve("thesis.txt");
        Files.writeString(file, "Chapter 1");

        assertThatThrownBy(() -> kubeconfig.writeTo(file)).isInstanceOf(PkiException.class);
        assertThat(file).hasContent("Chapter 1");
    }

    private static String decodeEmbeddedData(String text, String key) {
        String line = text.lines()
                .filter(candidate -> candidate.strip().startsWith(key + ": "))
                .findFirst()
                .orElseThrow();
        return new String(
                Base64.getDecoder().decode(line.substring(line.indexOf(": ") + 2)), StandardCharsets.US_ASCII);
    }
}
