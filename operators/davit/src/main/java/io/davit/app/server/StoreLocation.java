package io.davit.app.server;

import io.davit.apiserver.files.DataDirectory;
import io.davit.app.cli.CommandException;
import io.davit.storage.Store;
import io.davit.storage.embedded.EmbeddedStore;
import io.davit.storage.etcd.EtcdOptions;
import io.davit.storage.etcd.EtcdStore;
import io.davit.storage.memory.MemoryStore;
import io.davit.storage.postgresql.PostgresqlOptions;
import io.davit.storage.postgresql.PostgresqlStore;
import io.davit.storage.restore.Lineage;
import io.davit.storage.restore.StoreCopier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** The source or the destination of a copy. */
public sealed interface StoreLocation {

    /** Opens the store for the duration of an action. */
    long read(ToLongFunction<Store> action);

    /** Copies the objects of a store to this location, which must be empty, and returns their number. */
    long copyFrom(Store source);

    /** A data directory, or as a source also a snapshot of PostgreSQL. */
    record Directory(Path path) implements StoreLocation {

        public boolean hasStore() {
            return Files.isDirectory(path.resolve("store")) || MemoryStore.isCheckpoint(path);
        }

        @Override
        public long read(ToLongFunction<Store> action) {
            if (MemoryStore.isCheckpoint(path)) {
                try (Store snapshot = MemoryStore.open(path)) {
                    return action.applyAsLong(snapshot);
                }
            }
            try (DataDirectory directory = DataDirectory.open(path, "--from");
                    Store store = EmbeddedStore.open(directory.storeDirectory())) {
                return action.applyAsLong(store);
            }
        }

        @Override
        public long copyFrom(Store source) {
            try (DataDirectory directory = DataDirectory.open(path, "--to");
                    Store store = EmbeddedStore.createAfter(directory.storeDirectory(), source.revision())) {
                return copy(source, store);
            }
        }
    }

    record Etcd(EtcdOptions options) implements StoreLocation {

        /** etcd needs one write for each revision, and would take days for more. */
        private static final long MAX_REVISION_GAP = 500_000_000;

        @Override
        public long read(ToLongFunction<Store> action) {
            try (Store store = EtcdStore.open(options)) {
                return action.applyAsLong(store);
            }
        }

        @Override
        public long copyFrom(Store source) {
            try (EtcdStore etcd = EtcdStore.open(options)) {
                requireEmpty(
                        etcd,
                        "etcd already has objects under this prefix: choose another with --etcd-prefix, or delete them (etcdctl del --prefix)");
                if (source.revision() - etcd.revision() > MAX_REVISION_GAP) {
                    throw new CommandException(
                            "etcd would take days to reach the source's revision: restore it from a snapshot of itself with etcdutl snapshot restore --mark-compacted --bump-revision "
                                    + source.revision());
                }
                etcd.raise(source.revision());
                return copy(source, etcd);
            }
        }
    }

    record Postgresql(PostgresqlOptions options) implements StoreLocation {

        @Override
        public long read(ToLongFunction<Store> action) {
            try (Store store = PostgresqlStore.open(options)) {
                if (isEmpty(store)) {
                    throw new CommandException(options + " has no objects");
                }
                return action.applyAsLong(store);
            }
        }

        @Override
        public long copyFrom(Store source) {
            return copyFrom(source, UnaryOperator.identity());
        }

        /** @param decorator wraps the destination, once it is known to be empty */
        public long copyFrom(Store source, UnaryOperator<Store> decorator) {
            try (PostgresqlStore store = PostgresqlStore.open(options)) {
                requireEmpty(store, options + " already has objects: choose another with --postgresql-schema");
                store.raise(source.revision());
                return copy(source, decorator.apply(store));
            }
        }
    }

    private static long copy(Store source, Store destination) {
        long copied = StoreCopier.copy(source, destination);
        Lineage.recordRestore(destination);
        return copied;
    }

    private static void requireEmpty(Store store, String message) {
        if (!isEmpty(store)) {
            throw new CommandException(message);
        }
    }

    private static boolean isEmpty(Store store) {
        return store.list("", null, 1, 0).entries().isEmpty();
    }
}
