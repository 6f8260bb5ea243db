package io.davit.app.up.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientConfig;
import io.davit.app.explain.SchedulerConfigReader;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that users hand to {@code davit up} are read as editors and shells save them. */
class ConfigFileEncodingTest {

    private static final String SCHEDULER_CONFIG = """
            apiVersion: kubescheduler.config.k8s.io/v1
            kind: KubeSchedulerConfiguration
            profiles: [{schedulerName: Zoë}]
            """;

    private static final String KUBECONFIG = """
            current-context: m
            clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1', certificate-authority: ca.crt}}]
            contexts: [{name: m, context: {cluster: c, user: u}}]
            users: [{name: u, user: {tokenFile: token}}]
            """;

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE"})
    void readsAnyUnicodeEncoding(String encoding) throws IOException {
        assertThat(SchedulerConfigReader.read(writeEncoded("schedulers.yaml", SCHEDULER_CONFIG, encoding)))
                .isEqualTo(SchedulerConfigReader.read(Files.writeString(temp.resolve("plain.yaml"), SCHEDULER_CONFIG)));

        writeEncoded("ca.crt", certificate(), encoding);
        writeEncoded("token", "secret\n", encoding);
        ClientConfig clientConfig = ClientConfig.read(writeEncoded("kubeconfig", KUBECONFIG, encoding));
        assertThat(clientConfig.token()).isEqualTo("secret");
        assertThat(clientConfig.caCertificates()).hasSize(1);
    }

    /** Windows' own encodings don't say which they are. */
    @Test
    void rejectsNonUnicodeFileAndSuggestsUtf8() throws IOException {
        byte[] old = "# Zoë\n".getBytes(StandardCharsets.ISO_8859_1);
        Path file = Files.write(temp.resolve("old"), old);
        String remedy = file + " is not in UTF-8: save it again with this encoding";

        assertThatThrownBy(() -> SchedulerConfigReader.read(file)).hasMessageContaining(remedy);
        assertThatThrownBy(() -> ClientConfig.read(file)).hasMessage("the kubeconfig " + remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "# later\n"})
    void reportsAnEmptyFile(String text) throws IOException {
        Path file = writeEncoded("schedulers.yaml", text, "UTF-8");
        assertThatThrownBy(() -> SchedulerConfigReader.read(file)).hasMessageContaining(file + ": the file is empty");
    }

    private static String certificate() {
        HostNames names = HostNames.of(List.of("localhost"));
        return Pem.certificates(
                List.of(Keyring.inMemory(names, Clock.systemUTC()).authority()));
    }

    private Path writeEncoded(String name, String text, String encoding) throws IOException {
        String mark = encoding.equals("UTF-16") ? "" : "\uFEFF";
        return Files.write(temp.resolve(name), (mark + text.replace("\n", "\r\n")).getBytes(Charset.forName(encoding)));
    }
}
