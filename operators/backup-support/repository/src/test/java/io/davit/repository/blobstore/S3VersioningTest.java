package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.WriteProbe;
import io.davit.repository.blobstore.Protection.Lock;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunReader;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Buckets with versioning and Object Lock, on Versity's S3 server. */
@Tag("e2e")
class S3VersioningTest {

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
    private static final RunId MONDAY = new RunId("shop/nightly", "monday");
    private static final byte[] ROWS = {1, 2, 3};

    @TempDir
    private static Path directory;

    private static S3Gateway server;
    private static S3Client admin;

    private final String name = "bucket-" + UUID.randomUUID();
    private S3Bucket bucket;
    private BlobStore store;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = S3Gateway.startWithVersioning(directory);
        admin = S3Client.builder()
                .region(Region.US_EAST_1)
                .endpointOverride(server.bucket().endpoint().orElseThrow())
                .forcePathStyle(true)
                .credentialsProvider(() -> AwsBasicCredentials.create("test", "test-secret"))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .httpClient(UrlConnectionHttpClient.create())
                .build();
    }

    @BeforeEach
    void connect() {
        bucket = S3Bucket.named(name)
                .withEndpoint(server.bucket().endpoint().orElseThrow())
                .withCredentials(server.bucket().credentials().orElseThrow());
        store = new S3BlobStore(bucket);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        admin.close();
        server.close();
    }

    @Test
    void reportsVersioningOnceItIsEnabled() {
        admin.createBucket(create -> create.bucket(name));
        Repository repository = backUp();
        assertThat(repository.probeWriteAccess()).isEqualTo(new WriteProbe(false, new Protection.Unversioned()));
        assertThat(repository.keepsReplacedKeys()).isFalse();

        enableVersioning();

        assertThat(repository.probeWriteAccess())
                .isEqualTo(new WriteProbe(false, new Protection.Versioned(new Lock.None())));
        assertThat(repository.keepsReplacedKeys()).isTrue();
        repository.deleteVerification(MONDAY);
        repository.delete(MONDAY);
        assertThat(repository.runs()).isEmpty();
    }

    @Test
    void keepsALockedRunListedUntilItsLockExpires() {
        createLockedBucket();
        Repository repository = backUp();

        assertThat(repository.probeWriteAccess()).satisfies(probe -> {
            assertThat(probe.deletesDenied()).isTrue();
            assertThat(probe.protection().toString()).contains("compliance=true");
        });
        assertThat(repository.isRetentionLocked(MONDAY)).isTrue();
        assertThatThrownBy(() -> repository.deleteVerification(MONDAY)).hasMessageContaining("is locked until");
        assertThatThrownBy(() -> repository.delete(MONDAY)).hasMessageContaining("is locked until");
        assertThat(repository.runs()).singleElement().matches(Run::isVerified);

        Repository later =
                Repository.open(store, KEY, InstantSource.offset(InstantSource.system(), Duration.ofDays(2)));
        assertThat(later.isRetentionLocked(MONDAY)).isFalse();
        later.delete(MONDAY);
        assertThat(later.runs()).isEmpty();
    }

    @Test
    void beginsNoDeletionWhileOneFileIsLocked() {
        admin.createBucket(create -> create.bucket(name).objectLockEnabledForBucket(true));
        Repository repository = backUp();
        List<BlobStore.BlobInfo> files = store.list("");
        String manifest = store.list("runs/").getFirst().name();
        admin.putObjectLegalHold(put -> put.bucket(name).key(manifest).legalHold(hold -> hold.status("ON")));
        assertThatThrownBy(() -> repository.deleteVerification(MONDAY)).hasMessageContaining("legal hold");

        admin.putObjectLegalHold(put -> put.bucket(name).key(manifest).legalHold(hold -> hold.status("OFF")));
        admin.putObjectRetention(put -> put.bucket(name)
                .key(store.list("verifications/").getLast().name())
                .retention(lock ->
                        lock.mode("GOVERNANCE").retainUntilDate(Instant.now().plus(Duration.ofDays(1)))));

        assertThat(repository.isRetentionLocked(MONDAY)).isTrue();
        assertThat(store.list("")).isEqualTo(files);
    }

    @Test
    void readsABucketAsItWasBeforeEveryFileWasDeletedOrOverwritten() {
        createLockedBucket();
        backUp();
        List<BlobStore.BlobInfo> files = store.list("");
        Instant intact = passTime();
        files.forEach(file -> admin.putObject(
                put -> put.bucket(name).key(file.name()).checksumAlgorithm("CRC32"), RequestBody.fromString("ransom")));
        Instant overwritten = passTime();
        assertHasRun(intact);
        files.forEach(file -> store.delete(file.name()));
        Instant deleted = passTime();
        assertThat(store.list("")).isEmpty();

        assertHasRun(intact);
        assertThat(S3BlobStore.asOf(bucket, intact).list("")).containsAll(files);
        assertThat(S3BlobStore.asOf(bucket, overwritten).readAllBytes("keys/1"))
                .asString()
                .isEqualTo("ransom");
        assertThatThrownBy(() -> S3BlobStore.asOf(bucket, deleted).readAllBytes("keys/1"))
                .hasMessageContaining("is missing");
        assertThatThrownBy(() -> S3BlobStore.asOf(bucket, intact).delete("keys/1"))
                .hasMessageContaining("cannot be changed");
    }

    @Test
    void readsFilesThatWereWrittenBeforeVersioningWasEnabled() {
        admin.createBucket(create -> create.bucket(name));
        backUp();
        enableVersioning();
        Instant intact = passTime();

        store.list("").forEach(file -> store.delete(file.name()));

        assertHasRun(intact);
    }

    @Test
    void readsListingsOfSeveralPages() {
        admin.createBucket(create -> create.bucket(name));
        enableVersioning();
        for (int i = 0; i < 600; i++) {
            store.create("packs/" + i, ROWS);
        }
        List<BlobStore.BlobInfo> files = store.list("");
        Instant intact = passTime();
        files.forEach(file -> store.delete(file.name()));

        assertThat(S3BlobStore.asOf(bucket, intact).list("packs/")).hasSize(600).isEqualTo(files);
    }

    private void assertHasRun(Instant time) {
        try (Repository past = Repository.openExisting(S3BlobStore.asOf(bucket, time), KEY, InstantSource.system());
                RunReader run = past.openRun(MONDAY)) {
            assertThat(past.runs()).singleElement().matches(Run::isVerified);
            assertThat(run.read(run.entries().findFirst().orElseThrow())).isEqualTo(ROWS);
        }
    }

    /** Returns a time after all earlier requests and before all later ones, also in whole seconds. */
    private static Instant passTime() {
        Instant time = Instant.now().plusSeconds(1);
        Await.atMost(Duration.ofSeconds(30)).until(() -> Instant.now().isAfter(time.plusMillis(1100)));
        return time;
    }

    private void enableVersioning() {
        admin.putBucketVersioning(put -> put.bucket(name).versioningConfiguration(it -> it.status("Enabled")));
    }

    private void createLockedBucket() {
        admin.createBucket(create -> create.bucket(name).objectLockEnabledForBucket(true));
        admin.putObjectLockConfiguration(put -> put.bucket(name)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                it -> it.mode("COMPLIANCE").days(1)))));
    }

    private Repository backUp() {
        Repository repository = Repository.open(store, KEY, InstantSource.system());
        try (RunWriter writer = repository.beginRun(MONDAY)) {
            writer.add("rows", ROWS);
            writer.commit(Json.object());
        }
        repository.recordVerification(MONDAY, new Verification(Instant.now(), true, 1, "intact"));
        return repository;
    }
}
