package io.davit.repository.blobstore;

import io.davit.await.Await;
import io.davit.port.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;

/** A real S3 server on this machine, Versity's, if it is there: {@code go install github.com/versity/versitygw/cmd/versitygw@latest}. */
public final class S3Gateway implements AutoCloseable {

    private final Process serverProcess;
    private final S3Bucket bucket;

    private S3Gateway(Process serverProcess, S3Bucket bucket) {
        this.serverProcess = serverProcess;
        this.bucket = bucket;
    }

    /** @param directory for everything that it keeps */
    public static S3Gateway start(Path directory) throws IOException, InterruptedException {
        return start(directory, "--sidecar", "facts");
    }

    /** Starts a server that supports versioning and Object Lock. The directory's file system needs extended attributes. */
    static S3Gateway startWithVersioning(Path directory) throws IOException, InterruptedException {
        return start(directory, "--versioning-dir", "versions");
    }

    private static S3Gateway start(Path directory, String flag, String folder)
            throws IOException, InterruptedException {
        int port = FreePort.next();
        Files.createDirectories(directory.resolve("buckets/backups"));
        ProcessBuilder command = new ProcessBuilder(
                "versitygw",
                "--port",
                "127.0.0.1:" + port,
                "--quiet",
                "posix",
                flag,
                Files.createDirectories(directory.resolve(folder)).toString(),
                directory.resolve("buckets").toString());
        command.environment().put("ROOT_ACCESS_KEY", "test");
        command.environment().put("ROOT_SECRET_KEY", "test-secret");
        Path log = directory.resolve("log");
        Process server =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        S3Gateway gateway = new S3Gateway(
                server,
                S3Bucket.named("backups")
                        .withEndpoint(URI.create("http://127.0.0.1:" + port))
                        .withCredentials("test", "test-secret"));
        gateway.awaitListening(port, log);
        return gateway;
    }

    private void awaitListening(int port, Path log) throws IOException, InterruptedException {
        try {
            Await.atMost(Duration.ofSeconds(20))
                    .failFast(() -> !serverProcess.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        } catch (ConditionTimeoutException | TerminalFailureException e) {
            close();
            throw new IOException("versitygw did not start: " + Files.readString(log), e);
        }
    }

    public S3Bucket bucket() {
        return bucket;
    }

    @Override
    public void close() throws InterruptedException {
        serverProcess.destroy();
        serverProcess.waitFor(10, TimeUnit.SECONDS);
    }
}
