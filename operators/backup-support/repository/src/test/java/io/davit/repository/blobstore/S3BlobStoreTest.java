package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.repository.Repository;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class S3BlobStoreTest extends ObjectStoreContract {

    private static final AtomicInteger STORE_COUNTER = new AtomicInteger();

    @TempDir
    private static Path directory;

    private static S3Gateway server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = S3Gateway.start(directory);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.close();
    }

    @Test
    void acceptsPrefixWithLeadingSlash() {
        KeyEncryptionKey key = KeyEncryptionKey.of(KeyEncryptionKey.generateKeyBytes());
        Repository.open(new S3BlobStore(server.bucket().withPrefix("/west")), key, InstantSource.system())
                .close();
        for (String prefix : List.of("/west", "west", "west/")) {
            try (Repository repository = Repository.openExisting(
                    new S3BlobStore(server.bucket().withPrefix(prefix)), key, InstantSource.system())) {
                assertThat(repository.findCorruption()).isEmpty();
            }
        }
    }

    @Override
    BlobStore storeWithWrongCredentials() {
        return new S3BlobStore(server.bucket().withCredentials("test", "wrong"));
    }

    @Override
    BlobStore storeWithMissingBucket() {
        return new S3BlobStore(S3Bucket.named("absent")
                .withEndpoint(server.bucket().endpoint().orElseThrow())
                .withCredentials(server.bucket().credentials().orElseThrow()));
    }

    @Override
    BlobStore storeWithEndpoint(URI endpoint) {
        return new S3BlobStore(server.bucket().withEndpoint(endpoint), 2);
    }

    @Override
    BlobStore newBlobStore() {
        return new S3BlobStore(server.bucket().withPrefix("place-" + STORE_COUNTER.incrementAndGet()));
    }
}
