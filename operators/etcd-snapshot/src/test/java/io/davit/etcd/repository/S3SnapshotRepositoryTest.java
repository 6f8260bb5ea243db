package io.davit.etcd.repository;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.S3BlobStore;
import io.davit.repository.blobstore.S3Gateway;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The same stories with copies in S3. */
@NeedsEtcd
class S3SnapshotRepositoryTest extends EtcdSnapshotRepositoryTest {

    private static final AtomicInteger STORE_COUNTER = new AtomicInteger();

    @TempDir
    private static Path directory;

    private static S3Gateway server;

    @BeforeAll
    static void startServer() throws IOException, InterruptedException {
        server = S3Gateway.start(directory);
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        server.close();
    }

    @Override
    BlobStore createBlobStore() {
        return new S3BlobStore(server.bucket().withPrefix("place-" + STORE_COUNTER.incrementAndGet()));
    }
}
