package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.error.RepositoryException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The marker of a writer in progress. While it exists, garbage collection deletes no pack that the writer may reuse.
 */
public final class WriterMarker {

    private static final Duration HEARTBEAT_INTERVAL = Duration.ofHours(1);
    private static final byte[] EMPTY_CONTENT = {'\n'};

    private final BlobStore blobStore;
    private final RunStorageId storageId;
    private final InstantSource clock;
    private Instant lastHeartbeat;
    private long heartbeatCount;

    private WriterMarker(BlobStore blobStore, RunStorageId storageId, InstantSource clock) {
        this.blobStore = blobStore;
        this.storageId = storageId;
        this.clock = clock;
        this.lastHeartbeat = clock.instant();
    }

    /** @param cluster a pseudonym of the writer's cluster; empty if it has none */
    public static WriterMarker create(
            BlobStore blobStore, RunStorageId storageId, String cluster, InstantSource clock) {
        blobStore.create(storageId.markerFile(), (cluster + "\n").getBytes(StandardCharsets.US_ASCII));
        return new WriterMarker(blobStore, storageId, clock);
    }

    /** Returns whether the writer's marker exists and records a cluster other than the given one. */
    public static boolean belongsToOtherCluster(BlobStore blobStore, RunStorageId storageId, String cluster) {
        try {
            String writer =
                    new String(blobStore.readAllBytes(storageId.markerFile()), StandardCharsets.US_ASCII).strip();
            return !cluster.isEmpty() && !writer.isEmpty() && !writer.equals(cluster);
        } catch (RepositoryException e) {
            if (e.reason() != RepositoryException.Reason.Missing) {
                throw e;
            }
            return false;
        }
    }

    /** Writes a heartbeat, at most once an hour. */
    synchronized void renew() {
        Instant now = clock.instant();
        if (now.isBefore(lastHeartbeat) || !now.isBefore(lastHeartbeat.plus(HEARTBEAT_INTERVAL))) {
            lastHeartbeat = now;
            heartbeatCount++;
            blobStore.create(storageId.heartbeatFile(heartbeatCount), EMPTY_CONTENT);
        }
    }

    /** Removes the marker once the run is committed or abandoned. */
    public static void remove(BlobStore blobStore, RunStorageId storageId) {
        for (BlobInfo file : blobStore.list(storageId.markerFile()).reversed()) {
            blobStore.deleteIfAllowed(file.name());
        }
    }
}
