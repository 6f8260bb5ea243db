package io.davit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;

/**
 * Measures a repository in a new temporary directory: how fast it is, and how it grows with a run a day while one object in a hundred changes, beside gzip
 * of the same objects.
 *
 * <p>Arguments: how many objects (5000), how many runs (30).
 */
final class RepositoryBenchmark {

    private static final String SERIES = "shop/nightly";

    private final Random random = new Random(1);
    private final String[] objects;

    private RepositoryBenchmark(int count) {
        objects = new String[count];
        for (int i = 0; i < count; i++) {
            objects[i] = randomDeploymentJson(i, 0);
        }
    }

    public static void main(String[] arguments) throws IOException {
        int count = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5000;
        int runs = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 30;
        Path directory = Files.createTempDirectory("davit-repository");
        BlobStore blobStore = new FileBlobStore(directory);
        try (Repository repository =
                Repository.open(blobStore, KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes()), Instant::now)) {
            RepositoryBenchmark benchmark = new RepositoryBenchmark(count);
            benchmark.measureDailyRuns(repository, runs);
        } finally {
            blobStore.list("").forEach(file -> blobStore.delete(file.name()));
        }
    }

    private void measureDailyRuns(Repository repository, int runs) {
        long gzip = 0;
        long before = repository.storedBytes();
        for (int day = 1; day <= runs; day++) {
            String name = "day-" + day;
            Timed<Run> written = Timed.of(() -> writeRun(repository, new RunId(SERIES, name)));
            Timed<Long> zipped = Timed.of(this::gzippedSize);
            gzip += zipped.result;
            long size = repository.storedBytes();
            if (day == 1 || day == 2 || day == runs) {
                Timed<Long> read = Timed.of(() -> readRun(repository, new RunId(SERIES, name)));
                System.out.printf(
                        "run %d: %,d objects, %,d bytes; +%,d stored, gzip %,d; written in %,d ms (%,.0f/s), read in %,d ms (%,.0f/s), gzip took %,d ms%n",
                        day,
                        written.result.entryCount(),
                        written.result.bytes(),
                        size - before,
                        zipped.result,
                        written.millis,
                        written.perSecond(objects.length),
                        read.millis,
                        read.perSecond(objects.length),
                        zipped.millis);
            }
            before = size;
            for (int changes = objects.length / 100; changes > 0; changes--) {
                int changed = random.nextInt(objects.length);
                objects[changed] = randomDeploymentJson(changed, day);
            }
        }
        System.out.printf(
                "%d runs: %,d bytes stored, %,d with gzip (%.1f times as much)%n",
                runs, before, gzip, (double) gzip / before);
    }

    private Run writeRun(Repository repository, RunId id) {
        try (RunWriter writer = repository.beginRun(id)) {
            for (int i = 0; i < objects.length; i++) {
                writer.add("objects/apps/v1/deployments/shop-" + i % 50 + "/web-" + i, objects[i].getBytes(UTF_8));
            }
            return writer.commit(Json.object());
        }
    }

    private static long readRun(Repository repository, RunId id) {
        try (RunReader reader = repository.openRun(id)) {
            return reader.entries()
                    .mapToLong(entry -> {
                        try (InputStream content = reader.open(entry)) {
                            return content.transferTo(OutputStream.nullOutputStream());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    })
                    .sum();
        }
    }

    private long gzippedSize() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(bytes)) {
            for (String object : objects) {
                zip.write(object.getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.size();
    }

    /** A Deployment as a cluster has it, with what is different in each. */
    private String randomDeploymentJson(int number, int generation) {
        byte[] uid = new byte[16];
        random.nextBytes(uid);
        String id = HexFormat.of().formatHex(uid);
        String time = Instant.ofEpochSecond(1_790_000_000L + random.nextInt(50_000_000))
                .toString();
        return """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web-%1$d","namespace":"shop-%2$d","uid":"%3$s",\
                "resourceVersion":"%4$d","generation":%5$d,"creationTimestamp":"%6$s","labels":{"app.kubernetes.io/name":"web-%1$d",\
                "app.kubernetes.io/managed-by":"Helm","team":"t%7$d"},"managedFields":[{"manager":"helm","operation":"Update",\
                "apiVersion":"apps/v1","time":"%6$s","fieldsType":"FieldsV1","fieldsV1":{"f:metadata":{"f:labels":{".":{},\
                "f:app.kubernetes.io/name":{},"f:team":{}}},"f:spec":{"f:replicas":{},"f:selector":{},"f:template":{"f:spec":{\
                "f:containers":{"k:{\\"name\\":\\"web\\"}":{".":{},"f:image":{},"f:resources":{}}}}}}}}]},"spec":{"replicas":%8$d,\
                "selector":{"matchLabels":{"app.kubernetes.io/name":"web-%1$d"}},"template":{"metadata":{"labels":{\
                "app.kubernetes.io/name":"web-%1$d"}},"spec":{"containers":[{"name":"web","image":"registry.example.com/shop/web:%9$d",\
                "ports":[{"containerPort":8080,"protocol":"TCP"}],"resources":{"requests":{"cpu":"%10$dm","memory":"128Mi"}},\
                "imagePullPolicy":"IfNotPresent"}],"restartPolicy":"Always","terminationGracePeriodSeconds":30,"dnsPolicy":"ClusterFirst",\
                "schedulerName":"default-scheduler"}}},"status":{"observedGeneration":%5$d,"replicas":%8$d,"readyReplicas":%8$d}}""".formatted(
                        number,
                        number % 50,
                        id,
                        random.nextInt(10_000_000),
                        generation + 1,
                        time,
                        number % 7,
                        random.nextInt(1, 9),
                        random.nextInt(1000),
                        random.nextInt(1, 20) * 50);
    }

    private record Timed<T>(T result, long millis) {

        static <T> Timed<T> of(Supplier<T> work) {
            long start = System.nanoTime();
            T result = work.get();
            return new Timed<>(result, Math.max(1, (System.nanoTime() - start) / 1_000_000));
        }

        double perSecond(double amount) {
            return amount * 1000 / millis;
        }
    }
}
