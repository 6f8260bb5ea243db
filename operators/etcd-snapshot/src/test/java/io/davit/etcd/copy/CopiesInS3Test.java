package io.davit.etcd.copy;

import io.davit.repository.blobstore.Place;
import io.davit.repository.blobstore.S3Gateway;
import io.davit.repository.blobstore.S3Place;
import io.davit.storage.etcd.NeedsEtcd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The same stories with copies in S3. */
@NeedsEtcd
class CopiesInS3Test extends SnapshotCopiesTest {

    private static final AtomicInteger PLACES = new AtomicInteger();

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
    Place place() {
        return new S3Place(server.bucket().withPrefix("place-" + PLACES.incrementAndGet()));
    }
}
