package io.davit.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Store;
import io.davit.storage.StoreContract;
import io.davit.storage.etcd.connection.Members;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

@NeedsEtcd
class EtcdStoreTest extends StoreContract {

    private final List<LocalEtcd> runningServers = new ArrayList<>();

    @Override
    protected Store openEmpty() {
        return open(LocalEtcd.start(tempDir.resolve("etcd")));
    }

    @Override
    protected Store openCheckpoint(Path directory) {
        Path data = directory.resolveSibling(directory.getFileName() + "-restored");
        try {
            ProcessBuilder restore = new ProcessBuilder(
                    findRestoreExecutable(),
                    "snapshot",
                    "restore",
                    directory.resolve("snapshot.db").toString(),
                    "--data-dir",
                    data.toString());
            restore.environment().put("ETCDCTL_API", "3");
            assertThat(restore.inheritIO().start().waitFor()).isZero();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return open(LocalEtcd.start(data));
    }

    /** An etcd that is newer than the one on the PATH needs the {@code etcdutl} in its own directory. */
    private static String findRestoreExecutable() {
        String selected = System.getProperty("davit.etcd");
        Path etcdutl = selected == null ? Path.of("none") : Path.of(selected).resolveSibling("etcdutl");
        return Files.isExecutable(etcdutl) ? etcdutl.toString() : "etcdctl";
    }

    private Store open(LocalEtcd etcd) {
        runningServers.add(etcd);
        return EtcdStore.open(
                Members.at(List.of(etcd.url()), InsecureChannelCredentials.create()), new KeySpace("", "/registry/"));
    }

    @AfterEach
    void stopServers() {
        store.close();
        runningServers.forEach(LocalEtcd::close);
    }
}
