package io.davit.repository.blobstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3FailureTest {

    private static final int MAX_ATTEMPTS = 2;

    private LegacyS3Server server;
    private S3BlobStore blobStore;

    @BeforeEach
    void start() throws IOException {
        server = new LegacyS3Server();
        blobStore = new S3BlobStore(server.bucket(), MAX_ATTEMPTS);
    }

    @AfterEach
    void stop() {
        blobStore.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "403 AccessDenied, Denied, check the credentials",
        "403 QuotaExceeded, NoSpace, raise the quota",
        "404 NoSuchBucket, Missing, bucket bucket does not exist; create it first",
        "404 NoSuchKey, Missing, s3://bucket/runs/a is missing",
        "503 SlowDown, Unavailable, try again later",
        "507 InsufficientStorage, NoSpace, free up space on the server"
    })
    void failuresIncludeARemedy(String response, Reason reason, String help) {
        server.queuedFailures.addAll(Collections.nCopies(MAX_ATTEMPTS, response));
        assertThatThrownBy(() -> blobStore.readAllBytes("runs/a"))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContaining(help)
                .hasMessageNotContaining("test-secret");
    }

    @Test
    void retriesWhileTheServerIsBusy() {
        blobStore.create("runs/a", "one".getBytes(UTF_8));
        server.queuedFailures.add("503 SlowDown");
        assertThat(blobStore.readAllBytes("runs/a")).asString(UTF_8).isEqualTo("one");
    }

    @Test
    void doesNotOverwriteOnServersWithoutConditionalWrites() {
        assertThat(blobStore.create("runs/a", "one".getBytes(UTF_8))).isTrue();
        assertThat(blobStore.create("runs/a", "two".getBytes(UTF_8))).isFalse();
        assertThat(new S3BlobStore(server.bucket(), MAX_ATTEMPTS).create("runs/a", "two".getBytes(UTF_8)))
                .isFalse();
        assertThat(blobStore.readAllBytes("runs/a")).asString(UTF_8).isEqualTo("one");
    }

    @Test
    void extraSlashesInAPrefixAreIgnored() {
        try (S3BlobStore west = new S3BlobStore(server.bucket().withPrefix("/clusters//west"))) {
            west.create("keys/1", new byte[1]);
            assertThat(west.list("keys/")).extracting(BlobStore.BlobInfo::name).containsExactly("keys/1");
        }
        assertThat(blobStore.list("")).extracting(BlobStore.BlobInfo::name).containsExactly("clusters/west/keys/1");
    }

    @Test
    void keepsLeadingSlashInPrefixOfExistingRepository() {
        server.blobStore.create("/west/keys/1", new byte[1]);
        try (S3BlobStore west = new S3BlobStore(server.bucket().withPrefix("/west"))) {
            assertThat(west.readAllBytes("keys/1")).hasSize(1);
            west.create("runs/a", new byte[1]);
        }
        assertThat(blobStore.list(""))
                .extracting(BlobStore.BlobInfo::name)
                .containsExactly("/west/keys/1", "/west/runs/a");
    }

    @Test
    void reportsAnUnreachableServerAsUnavailable() {
        server.close();
        assertThatThrownBy(() -> blobStore.list("runs/"))
                .isInstanceOfSatisfying(
                        RepositoryException.class, e -> assertThat(e.reason()).isEqualTo(Reason.Unavailable))
                .hasMessageContaining("check the endpoint");
    }
}
