package io.davit.app;

import io.davit.storage.Store;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.etcd.LocalEtcd;
import io.davit.storage.etcd.NeedsEtcd;
import io.davit.test.golden.GoldenTest;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

/** The recorded answers of kube-apiserver, from a server on three members of etcd. */
@NeedsEtcd
class GoldenOnEtcdTest extends GoldenTest {

    @TempDir
    private static @Nullable Path data;

    @AutoClose
    @SuppressWarnings("UnusedVariable") // JUnit closes it
    private static @Nullable AutoCloseable cluster;

    /** The revisions that these messages name are right, but no object's: servers on etcd write Leases and marks of their own. */
    @Override
    protected List<String> storeSpecificDifferences() {
        return List.of(
                "crd/schema-change-ends-watches.yaml resumed names the revision of a write between the steps",
                "list-watch/watch-as-table.yaml error-stays-a-status names the revision of a write between the steps");
    }

    @Override
    protected Store createStore() {
        List<LocalEtcd> members = LocalEtcd.startCluster(3, Objects.requireNonNull(data));
        cluster = () -> members.forEach(LocalEtcd::close);
        return EtcdStore.open(
                EtcdOptions.at(members.stream().map(LocalEtcd::url).toArray(URI[]::new)));
    }
}
