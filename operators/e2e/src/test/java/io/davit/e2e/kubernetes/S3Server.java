package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A real S3 server on the node, and the guide's BackupLocation {@code offsite} in it. */
final class S3Server {

    static final String ENDPOINT = "http://" + Node.ADDRESS + ":7070";
    private static final String ACCESS_KEY = "example";
    private static final String SECRET_KEY = "example-secret";

    private final Node node;
    private final Path bucketsDirectory;

    private S3Server(Node node, Path bucketsDirectory) {
        this.node = node;
        this.bucketsDirectory = bucketsDirectory;
    }

    private void startServerProcess() throws IOException, InterruptedException {
        node.run("""
                command -v versitygw
                ROOT_ACCESS_KEY=%s ROOT_SECRET_KEY=%s setsid versitygw --port %s:7070 --quiet posix --versioning-dir %s %s >>%s 2>&1 &
                echo $! >/run/versitygw.pid
                curl --silent --retry 30 --retry-connrefused --retry-delay 1 %s
                """.formatted(
                        ACCESS_KEY,
                        SECRET_KEY,
                        Node.ADDRESS,
                        quote(Files.createDirectories(bucketsDirectory.resolveSibling("versions"))),
                        quote(bucketsDirectory),
                        quote(node.directory().resolve("s3.log")),
                        ENDPOINT));
    }

    /** Kills the server, and starts it again after an outage. */
    void restart(Duration outage) throws IOException, InterruptedException {
        node.run("kill -KILL $(cat /run/versitygw.pid); sleep " + outage.toSeconds());
        startServerProcess();
    }

    static S3Server start(Node node) throws IOException, InterruptedException {
        return start(node, node.directory().resolve("buckets"));
    }

    /** The server stops with the node; its data stays in {@code buckets}. */
    static S3Server startWithoutLocation(Node node, Path bucketsDirectory) throws IOException, InterruptedException {
        Files.createDirectories(bucketsDirectory.resolve("backups"));
        S3Server store = new S3Server(node, bucketsDirectory);
        store.startServerProcess();
        return store;
    }

    /** Also creates the location. Its key, {@code backup.key}, is kept beside the buckets. */
    static S3Server start(Node node, Path bucketsDirectory) throws IOException, InterruptedException {
        S3Server store = startWithoutLocation(node, bucketsDirectory);
        Guide guide = Guide.readPage("backup.md");
        node.run("cd " + quote(bucketsDirectory.resolve("..")) + "\n"
                + String.join("\n", guide.section("Encryption keys").commands()));
        node.run(fillIn(guide.commandContaining("s3-login")));
        node.apply(fillIn(guide.yamlContaining("kind: BackupLocation")));
        node.awaitCondition("backuplocation/offsite", "Ready");
        return store;
    }

    /** Replaces the guide's placeholders for the endpoint and the credentials. */
    static String fillIn(String example) {
        return example.replace("https://s3.example.com", ENDPOINT)
                .replace("accessKeyId=ID", "accessKeyId=" + ACCESS_KEY)
                .replace("secretAccessKey=SECRET", "secretAccessKey=" + SECRET_KEY);
    }

    /** Returns a shell command that sends a request with this body. */
    static String requestCommand(String method, String path, String body) {
        return ("curl -sSf --aws-sigv4 aws:amz:us-east-1:s3 --user %1$s:%2$s -X %3$s --data-binary %4$s"
                        + " -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD'"
                        + " -H \"Content-MD5: $(printf %%s %4$s | openssl md5 -binary | base64)\" \"%5$s/%6$s\"")
                .formatted(ACCESS_KEY, SECRET_KEY, method, quote(body), ENDPOINT, path);
    }

    /** Returns the URL of a folder in the bucket, as restic takes it. */
    static String resticUrl(String folder) {
        return "s3:" + ENDPOINT + "/backups/" + folder;
    }

    /** Returns a shell command that exports the credentials. */
    static String exportCredentialsCommand() {
        return "export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s AWS_EC2_METADATA_DISABLED=true\n"
                .formatted(ACCESS_KEY, SECRET_KEY);
    }

    /** Runs a {@code davit} command that reads the location directly. */
    String runDavit(String arguments) throws IOException, InterruptedException {
        return node.run("""
                cd %s
                %s
                %s %s --location s3://backups/clusters/west --endpoint %s --key-file backup.key
                """.formatted(
                        quote(bucketsDirectory.resolve("..")),
                        exportCredentialsCommand(),
                        Checkout.DAVIT_COMMAND,
                        arguments,
                        ENDPOINT));
    }
}
