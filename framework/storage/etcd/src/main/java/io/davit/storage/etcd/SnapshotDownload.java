package io.davit.storage.etcd;

import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;

/** Downloads what {@code etcdctl snapshot save} would: a file of which {@code etcdutl snapshot restore} makes a data directory. */
final class SnapshotDownload {

    private SnapshotDownload() {}

    /** Writes the file into a new directory. */
    static void write(Members members, Path directory, String name) {
        try {
            Files.createDirectory(directory);
            Iterator<SnapshotResponse> parts =
                    members.stream(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
            long remaining = 1;
            try (OutputStream file = Files.newOutputStream(directory.resolve(name))) {
                while (parts.hasNext()) {
                    SnapshotResponse part = parts.next();
                    part.getBlob().writeTo(file);
                    remaining = part.getRemainingBytes();
                }
            }
            if (remaining != 0) {
                throw new StoreException("the snapshot of etcd did not arrive whole: try again");
            }
        } catch (FileAlreadyExistsException e) {
            throw new StoreException(directory + " exists already: name a new directory", e);
        } catch (IOException e) {
            throw new StoreException("cannot write the snapshot to " + directory + ": " + e.getMessage(), e);
        }
    }
}
