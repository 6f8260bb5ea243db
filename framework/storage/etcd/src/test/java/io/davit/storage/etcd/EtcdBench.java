package io.davit.storage.etcd;

import com.google.protobuf.ByteString;
import io.davit.model.internal.Benchmarks;
import io.davit.storage.Outcome;
import io.davit.storage.etcd.connection.Members;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.InsecureChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures creates and reads, compared with direct calls to the same etcd, which it starts in the given directory.
 *
 * <p>{@code java -cp … io.davit.storage.etcd.EtcdBench DIRECTORY}
 */
final class EtcdBench {

    private static final int VALUE_BYTES = 1300;
    private static final long DURATION_NANOS = 3_000_000_000L;

    private final AtomicLong keyCounter = new AtomicLong();

    private EtcdBench() {}

    public static void main(String... arguments) throws IOException {
        Path directory = Files.createTempDirectory(Path.of(arguments[0]), "etcd-bench-");
        try (LocalEtcd etcd = LocalEtcd.start(directory.resolve("data"), "--unsafe-no-fsync=false");
                EtcdStore store = EtcdStore.open(EtcdOptions.at(etcd.url()));
                Members bare = Members.at(List.of(etcd.url()), InsecureChannelCredentials.create())) {
            new EtcdBench().run(store, bare);
        }
    }

    private void run(EtcdStore store, Members rawClient) throws IOException {
        byte[] value = new byte[VALUE_BYTES];
        for (int round = 0; round < 2; round++) {
            for (int clients : new int[] {1, 16, 64}) {
                double calls = measureRequestsPerSecond(
                        clients,
                        () -> rawClient.write(
                                KVGrpc.getTxnMethod(),
                                KvMapper.buildCompareAndSetTxn(ByteString.copyFromUtf8(nextKey()), 0, value)));
                double creates = measureRequestsPerSecond(
                        clients, () -> require(store.compareAndSet(nextKey(), 0, value) instanceof Outcome.Committed));
                printResult("create", clients, calls, creates);
            }
            store.compareAndSet("/registry/one", 0, value);
            RangeRequest one = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("/registry/one"))
                    .build();
            for (int clients : new int[] {1, 16, 64}) {
                double calls = measureRequestsPerSecond(clients, () -> rawClient.read(KVGrpc.getRangeMethod(), one));
                double reads = measureRequestsPerSecond(
                        clients, () -> require(store.get("/registry/one").isPresent()));
                double catchUps = measureRequestsPerSecond(clients, store::catchUp);
                printResult("get", clients, calls, reads);
                printResult("catch up", clients, calls, catchUps);
            }
        }
    }

    private String nextKey() {
        return "/registry/bench/" + keyCounter.incrementAndGet();
    }

    private static void printResult(String description, int clients, double bare, double storeRate) {
        System.out.printf(
                Locale.ROOT,
                "%-9s %3d clients %7.0f/s, bare %7.0f/s: %.2f%n",
                description,
                clients,
                storeRate,
                bare,
                storeRate / bare);
    }

    private static double measureRequestsPerSecond(int clients, Runnable request) throws IOException {
        return Benchmarks.measureRate(
                Thread.ofVirtual(), clients, Duration.ofNanos(DURATION_NANOS), client -> request.run());
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw new IllegalStateException("unexpected response from etcd");
        }
    }
}
