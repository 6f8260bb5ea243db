package io.davit.app.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.davit.app.Davit;
import io.davit.storage.CompactedException;
import io.davit.storage.Entry;
import io.davit.storage.Store;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.storage.restore.Lineage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@NeedsEtcd
class StoreCommandTest {

    private static final String KEY = "/registry/configmaps/default/a";

    @TempDir
    Path tempDir;

    @Test
    void migratesToEtcdAndBackWithIncreasingRevisions() throws Exception {
        Path data = Files.createDirectory(tempDir.resolve("data"));
        long lastRevision;
        try (EmbeddedStore store = EmbeddedStore.open(data.resolve("store"))) {
            store.compareAndSet(KEY, 0, "1".getBytes(UTF_8));
            for (int i = 0; i < 50; i++) {
                store.compareAndSet("/registry/b", i == 0 ? 0 : store.revision(), new byte[] {(byte) i});
            }
            lastRevision = store.revision();
        }
        try (LocalEtcd etcd = LocalEtcd.start(tempDir.resolve("etcd"))) {
            String url = etcd.url().toString();
            assertThat(run("store", "copy", "--from", data.toString(), "--to", url))
                    .contains("Copied 2 objects");
            try (EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()))) {
                lastRevision = assertContinuesAfter(lastRevision, store);
            }
            assertThat(run("store", "copy", "--from", data.toString(), "--to", url))
                    .contains("has objects");

            Path back = tempDir.resolve("back");
            assertThat(run("store", "copy", "--from", url, "--to", back.toString()))
                    .contains("Copied 4 objects");
            try (EmbeddedStore store = EmbeddedStore.open(back.resolve("store"))) {
                assertContinuesAfter(lastRevision, store);
            }
        }
    }

    @Test
    void rejectsAMissingSource() {
        Path mistyped = tempDir.resolve("mistyped");
        assertThat(run("store", "copy", "--from", mistyped.toString(), "--to", "http://127.0.0.1:1"))
                .contains("contains no Davit store");
        assertThat(mistyped).doesNotExist();
    }

    /** Who watches from a known revision has to list again, and finds a newer one. */
    private static long assertContinuesAfter(long lastRevision, Store store) {
        Entry copied = store.get(KEY).orElseThrow();
        assertThat(copied.value()).isEqualTo("1".getBytes(UTF_8));
        assertThat(Lineage.COPY.lastIn(store)).isNotEmpty();
        assertThat(copied.modRevision()).isGreaterThan(lastRevision);
        assertThatExceptionOfType(CompactedException.class)
                .isThrownBy(() -> store.watch("/registry/", lastRevision, change -> {}));
        return store.revision();
    }

    private static String run(String... arguments) {
        StringWriter output = new StringWriter();
        CommandLine davit = Davit.commandLine(arguments);
        davit.setOut(new PrintWriter(output)).setErr(new PrintWriter(output)).execute(arguments);
        return output.toString();
    }
}
