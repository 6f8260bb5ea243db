package io.davit.admin.snapshot;

import io.davit.etcdfile.EtcdDatabase;
import io.davit.etcdfile.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** An etcd snapshot file. */
final class EtcdFileSnapshot implements Snapshot {

    private final Path path;
    private final EtcdDatabase database;

    private EtcdFileSnapshot(Path path, EtcdDatabase database) {
        this.path = path;
        this.database = database;
    }

    static EtcdFileSnapshot open(Path path) throws IOException {
        return new EtcdFileSnapshot(path, EtcdDatabase.open(path));
    }

    @Override
    public long revision() {
        return database.revision();
    }

    @Override
    public List<String> verify() {
        return database.verify().stream().map(Finding::message).toList();
    }

    @Override
    public List<StoredValue> listValues(Predicate<String> keyFilter, long revision) {
        try {
            return database.list(keyFilter, revision).stream()
                    .map(key -> new StoredValue(key.key(), key.modRevision(), key.valueSize(), key::value))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new SnapshotException(path + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            database.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
