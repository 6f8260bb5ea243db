package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.etcd.member.MemberClient;
import io.davit.etcd.repository.EtcdSnapshotRepository;
import io.davit.etcd.repository.SnapshotMetadata;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.storage.etcd.EtcdServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Catches up with more changes than fit into the heap, merges them, and replays them to a snapshot that is as large. */
@Tag("e2e")
final class SmallHeapTest {

    private static final String SERIES = "shop/etcd/main";
    private static final int TRANSACTION_COUNT = 100;

    @Test
    void recordsAndVerifiesMoreChangesThanFitIntoTheHeap(@TempDir Path folder) throws Exception {
        Files.write(folder.resolve("key"), KeyEncryptionKey.generateKeyBytes());
        try (EtcdServer etcd = EtcdServer.start(folder)) {
            try (MemberClient member = MemberClient.forEndpoint(etcd.url(), null);
                    Repository repository = openRepository(folder)) {
                snapshotRepository(repository, folder)
                        .takeSnapshot(member, new RunId(SERIES, "first"), "test", _ -> {});
            }
            // Three keys in a revision, so that fragments end in the middle of revisions.
            Random random = new Random(1);
            try (HttpClient http =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                for (int i = 0; i < TRANSACTION_COUNT; i++) {
                    String body = "{\"success\": [%s, %s, %s]}"
                            .formatted(
                                    putRequestJson(i + "a", random),
                                    putRequestJson(i + "b", random),
                                    putRequestJson(i + "c", random));
                    HttpRequest request = HttpRequest.newBuilder(URI.create(etcd.url() + "/v3/kv/txn"))
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build();
                    assertThat(http.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body())
                            .contains("\"succeeded\":true");
                }
            }

            Path log = folder.resolve("operator.log");
            Process process = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-Xmx112m",
                            "-XX:+UseSerialGC",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Operator.class.getName(),
                            etcd.url(),
                            folder.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                boolean finished = process.waitFor(5, TimeUnit.MINUTES);
                assertThat(finished).as(Files.readString(log)).isTrue();
            } finally {
                process.destroyForcibly();
            }
            assertThat(Files.readString(log)).contains("passed: true, writes: " + 3 * TRANSACTION_COUNT);
        }
    }

    private static String putRequestJson(String key, Random random) {
        byte[] value = new byte[450_000];
        random.nextBytes(value);
        Base64.Encoder base64 = Base64.getEncoder();
        return "{\"requestPut\": {\"key\": \"%s\", \"value\": \"%s\"}}"
                .formatted(base64.encodeToString(key.getBytes(StandardCharsets.UTF_8)), base64.encodeToString(value));
    }

    private static Repository openRepository(Path folder) throws IOException {
        return Repository.open(
                new FileBlobStore(folder.resolve("copies")),
                KeyEncryptionKey.of(Files.readAllBytes(folder.resolve("key"))),
                InstantSource.system());
    }

    private static EtcdSnapshotRepository snapshotRepository(Repository repository, Path folder) {
        return new EtcdSnapshotRepository(repository, folder.resolve("scratch"), InstantSource.system());
    }

    /** The process with the small heap. */
    static final class Operator {

        private Operator() {}

        static void main(String... arguments) throws Exception {
            Path folder = Path.of(arguments[1]);
            try (MemberClient member = MemberClient.forEndpoint(arguments[0], null);
                    Repository repository = openRepository(folder)) {
                EtcdSnapshotRepository snapshotRepository = snapshotRepository(repository, folder);
                Run first = repository.runs(SERIES).getFirst();
                ChangeLog changeLog = EtcdSnapshotRepository.changeLog(repository, first);
                long end = member.status().revision();
                try (ChangeRecorder recorder = new ChangeRecorder(
                        member, changeLog, SnapshotMetadata.of(first).revision())) {
                    while (recorder.writtenRevision() < end) {
                        recorder.poll();
                    }
                }
                System.out.println("recorded");
                changeLog.mergeSegments();
                System.out.println("merged");
                Run second = snapshotRepository.takeSnapshot(member, new RunId(SERIES, "second"), "test", _ -> {});
                var result = snapshotRepository.verifyChanges(first, second);
                System.out.println("passed: " + result.passed() + ", writes: " + result.comparedCount());
            }
            System.exit(0);
        }
    }
}
