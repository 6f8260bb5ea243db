package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.storage.StoreException;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Advances etcd's revision with one write per missing revision. The writes are concurrent, so that etcd syncs them in
 * batches.
 */
final class RevisionBumper {

    private static final int CONCURRENCY = 256;

    private final Members etcdClient;
    private final PutRequest putRequest;

    RevisionBumper(Members etcdClient, ByteString markerKey) {
        this.etcdClient = etcdClient;
        this.putRequest = PutRequest.newBuilder().setKey(markerKey).build();
    }

    void advanceTo(long revision) {
        AtomicLong reached = new AtomicLong(bumpOnce());
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < CONCURRENCY; i++) {
                running.add(writers.submit(() -> {
                    while (reached.get() < revision) {
                        reached.accumulateAndGet(bumpOnce(), Math::max);
                    }
                }));
            }
            for (Future<?> writer : running) {
                writer.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof StoreException rejection
                    ? rejection
                    : new StoreException("could not advance the etcd revision: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while advancing the etcd revision", e);
        }
    }

    private long bumpOnce() {
        return etcdClient.write(KVGrpc.getPutMethod(), putRequest).getHeader().getRevision();
    }
}
