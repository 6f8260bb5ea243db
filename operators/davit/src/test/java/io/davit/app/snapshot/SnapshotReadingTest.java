package io.davit.app.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import io.davit.storage.embedded.EmbeddedStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code davit snapshot verify|list|get|diff}, on what {@code record.sh} recorded and on copies of Davit. */
class SnapshotReadingTest {

    private final StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @Test
    void countsTheObjectsOfEachResource() throws IOException {
        assertThat(run("list", recordedSnapshot("before"))).isZero();
        assertThat(output.toString().lines().map(line -> line.replaceAll(" {2,}", " ")))
                .startsWith("RESOURCE OBJECTS SIZE")
                .contains("secrets 2 149 B", "(no objects) 1 9 B", "widgets.example.com 1 123 B")
                .anyMatch(line -> line.startsWith("services 1 "))
                .anyMatch(line -> line.startsWith("endpoints 1 "))
                .anyMatch(line -> line.startsWith("nodes 1 "));
    }

    @Test
    void listsTheObjectsOfOneResource() throws IOException {
        assertThat(run("list", recordedSnapshot("before"), "wg")).isZero();
        assertThat(output.toString()).isEqualToNormalizingNewlines("""
                        NAMESPACE   NAME   REVISION   SIZE
                        default     one    11         123 B
                        """);
    }

    @Test
    void printsAnObjectThatCanBeApplied() throws IOException {
        assertThat(run("get", recordedSnapshot("before"), "svc", "small", "-n", "golden-suouojs"))
                .isZero();
        assertThat(output.toString()).isEqualToNormalizingNewlines("""
                        apiVersion: v1
                        kind: Service
                        metadata:
                          name: small
                          namespace: golden-suouojs
                        spec:
                          externalName: db.example.com
                          sessionAffinity: None
                          type: ExternalName
                        """);
    }

    @Test
    void redactsSecretValuesWithoutShowSecretsFlag() throws IOException {
        String file = recordedSnapshot("before");
        assertThat(run("get", file, "secret", "login")).isZero();
        assertThat(output.toString())
                .contains("password: (hidden)", "--show-secrets prints them")
                .doesNotContain("c2VzYW1l");
        assertThat(run("get", file, "secret", "login", "--show-secrets")).isZero();
        assertThat(output.toString()).contains("password: c2VzYW1l");
    }

    @Test
    void reportsWhyAnObjectCannotBePrinted() throws IOException {
        String file = recordedSnapshot("before");
        assertThat(run("get", file, "secret", "locked")).isEqualTo(1);
        assertThat(run("get", file, "service", "small")).isEqualTo(1);
        assertThat(run("get", file, "gadget", "small")).isEqualTo(1);
        assertThat(run("get", file, "node", "hijtvafm", "--at", "99")).isEqualTo(1);
        assertThat(run("get", temp.resolve("nothing").toString(), "pod", "web")).isEqualTo(1);
        assertThat(output.toString()).isEqualToNormalizingNewlines("""
                        davit snapshot get: secrets/default/locked is encrypted at rest by aesgcm:v1:key1: only an API server with that key can read it
                        davit snapshot get: services/default/small is not in FILE; an object with that name exists in namespace golden-suouojs
                        davit snapshot get: FILE has no resource type "gadget"
                        davit snapshot get: FILE: revision 99 is not in the snapshot, which has revisions 1 to 11
                        davit snapshot get: NOTHING does not exist
                        """.replace("FILE", file)
                .replace("NOTHING", temp.resolve("nothing").toString()));
    }

    @Test
    void diffsTwoSnapshots() throws IOException {
        String before = recordedSnapshot("before");
        String after = recordedSnapshot("after");
        assertThat(run("diff", before, after)).isZero();
        assertThat(run("diff", before, after, "widget", "one")).isZero();
        assertThat(output.toString().replace("→", "->")).isEqualToNormalizingNewlines("""
                        + configmaps/golden-yysnsoe/small
                        - endpoints/golden-tiusulq/small
                        ~ widgets.example.com/default/one: .spec.size
                        1 added, 1 removed, 1 changed
                        widgets.example.com/default/one
                          .spec.size: 1 -> 2
                        """);
    }

    @Test
    void verifiesASnapshotOfEtcd() throws IOException {
        String file = recordedSnapshot("before");
        assertThat(run("verify", file)).isZero();
        assertThat(output.toString().strip()).isEqualTo(file + " is intact, up to revision 11");
        byte[] bytes = Files.readAllBytes(Path.of(file));
        bytes[bytes.length / 2] ^= 1;
        Files.write(Path.of(file), bytes);
        assertThat(run("verify", file)).isEqualTo(1);
        assertThat(output.toString()).contains(file + " has changed since it was saved");
    }

    @Test
    void readsEmbeddedStoreSnapshots() throws IOException {
        Path copy = temp.resolve("copy");
        Path archive = temp.resolve("copy.zip");
        try (EmbeddedStore store = EmbeddedStore.open(temp.resolve("store"))) {
            store.compareAndSet(
                    "/registry/configmaps/default/kept",
                    0,
                    "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"kept\"}}"
                            .getBytes(StandardCharsets.UTF_8));
            store.checkpoint(copy);
            try (OutputStream out = Files.newOutputStream(archive)) {
                store.checkpoint(out);
            }
        }
        for (Path each : new Path[] {copy, archive, temp}) {
            output.getBuffer().setLength(0);
            assertThat(run("verify", each.toString())).as(output.toString()).isZero();
            assertThat(run("get", each.toString(), "cm", "kept")).isZero();
            assertThat(output.toString())
                    .startsWith(each + " is intact, up to revision ")
                    .contains("kind: ConfigMap");
        }
        assertThat(run("list", Files.createDirectory(temp.resolve("empty")).toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains("empty is neither a Davit snapshot nor a Davit data directory");
    }

    private String recordedSnapshot(String name) throws IOException {
        Path file = temp.resolve(name + ".db");
        try (InputStream in =
                new GZIPInputStream(Objects.requireNonNull(getClass().getResourceAsStream(name + ".db.gz")))) {
            Files.copy(in, file);
        }
        return file.toString();
    }

    private int run(String... arguments) {
        CommandLine davit = Davit.commandLine("snapshot");
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        String[] all = new String[arguments.length + 1];
        all[0] = "snapshot";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return davit.execute(all);
    }
}
