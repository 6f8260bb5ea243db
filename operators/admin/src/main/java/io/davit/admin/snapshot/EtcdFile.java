package io.davit.admin.snapshot;

import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** An etcd snapshot file. */
final class EtcdFile implements Snapshot {

    private final Path path;
    private final EtcdDatabase snapshot;

    private EtcdFile(Path path, EtcdDatabase snapshot) {
        this.path = path;
        this.snapshot = snapshot;
    }

    static EtcdFile open(Path path) throws IOException {
        return new EtcdFile(path, EtcdDatabase.open(path));
    }

    @Override
    public long revision() {
        return snapshot.revision();
    }

    @Override
    public List<String> verify() {
        return snapshot.verify().stream().map(Finding::message).toList();
    }

    @Override
    public List<StoredValue> values(Predicate<String> desired, long revision) {
        try {
            return snapshot.list(desired, revision).stream()
                    .map(key -> new StoredValue(key.key(), key.modRevision(), key.valueSize(), key::value))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new SnapshotException(path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            snapshot.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
