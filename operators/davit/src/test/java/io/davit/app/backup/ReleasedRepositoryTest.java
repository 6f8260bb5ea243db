package io.davit.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.davit.app.Davit;
import io.davit.etcdfile.EtcdDatabase;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import io.davit.repository.Repository;
import io.davit.repository.RepositoryFixture;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.FileBlobStore;
import io.davit.repository.crypto.KeyEncryptionKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands read a repository that release 1271ef77 wrote, from a directory and from S3. */
class ReleasedRepositoryTest {

    private static final Path FIXTURE = Path.of("../backup-support/repository/src/test/resources/releases/1271ef77");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private StringWriter output = new StringWriter();

    @TempDir
    Path temp;

    @BeforeEach
    void copyFixture() {
        RepositoryFixture.extract(FIXTURE, temp);
    }

    @Test
    void verifiesAndRestoresObjectsAndVolumeData() {
        assertThat(runWithLocalRepository("backup", "verify", "shop/nightly"))
                .as("%s", output)
                .isZero();
        assertThat(output.toString()).contains("shop/nightly/nightly-1 passed verification: 6 objects");

        Path files = temp.resolve("files");
        assertThat(runWithLocalRepository("backup", "restore", "shop/nightly", "--to", files.toString()))
                .as("%s", output)
                .isZero();
        assertThat(files.resolve("namespaces/shop/configmaps/settings.yaml"))
                .content()
                .contains("currency: \"EUR\"");
        assertThat(files.resolve("namespaces/shop/secrets/login.yaml"))
                .content()
                .contains("user: \"amFuZQ==\"");
        assertThat(files.resolve("volumes/shop/uploads/data"))
                .hasDigest("SHA-256", "ea215997754f0444f48dd37afdcf7f8388ccbce2f5d18edd3455ba57f1a5b01d");
    }

    @Test
    void restoresAnEtcdSnapshotWithItsChanges() throws IOException {
        Path data = temp.resolve("etcd");
        assertThat(runWithLocalRepository("etcd", "restore", "--data-dir", data.toString()))
                .as("%s", output)
                .isZero();
        assertThat(output.toString()).contains("Restored revision 5");
        try (EtcdDatabase restored = EtcdDatabase.open(data.resolve("member/snap/db"))) {
            assertThat(restored.get("kept").orElseThrow().value())
                    .asString(UTF_8)
                    .isEqualTo("2");
            assertThat(restored.get("gone")).isEmpty();
        }
    }

    @Test
    void opensABucketWithAPrivateCaAndAProfile() throws IOException, GeneralSecurityException {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        Path ca = Files.writeString(temp.resolve("ca.pem"), Pem.certificates(List.of(keyring.authority())));
        Path config = Files.writeString(temp.resolve("config"), """
                [profile davit-test]
                aws_access_key_id = test
                aws_secret_access_key = test-secret
                aws_session_token = test-token
                """);
        HttpsServer server = startS3Stub(keyring.serving());
        System.setProperty("aws.configFile", config.toString());
        try {
            for (String command : List.of("backup", "etcd")) {
                String flags =
                        " list --location s3://bucket//west --region eu-north-1 --profile davit-test --endpoint https://127.0.0.1:"
                                + server.getAddress().getPort();
                assertThat(run(
                                List.of((command + flags).split(" ")),
                                "--ca-bundle",
                                ca.toString(),
                                "--key-file",
                                temp.resolve("backup.key").toString()))
                        .as("%s", output)
                        .isZero();
                assertThat(output.toString()).contains(command.equals("etcd") ? "hourly-1" : "nightly-1");
            }
        } finally {
            System.clearProperty("aws.configFile");
            server.stop(0);
        }
        assertThat(requests)
                .isNotEmpty()
                .allSatisfy(request -> assertThat(request).contains("/eu-north-1/s3/", "test-token"));
    }

    /** A separate process, because the SDK finds the SSO token through {@code HOME}. Its hosts file resolves only the mock's names. */
    @Test
    @Tag("slow")
    void opensAVirtualHostedBucketWithAnSsoProfile() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handleS3Request);
        server.createContext("/federation/credentials", exchange -> {
            boolean loggedIn = "sso-token".equals(exchange.getRequestHeaders().getFirst("x-amz-sso_bearer_token"));
            byte[] body = """
    {"roleCredentials": {"accessKeyId": "of-role", "secretAccessKey": "secret", "sessionToken": "role-session", "expiration": 32503680000000}}
    """.getBytes(UTF_8);
            try (exchange) {
                exchange.sendResponseHeaders(loggedIn ? 200 : 401, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        int port = server.getAddress().getPort();
        Path cache = Files.createDirectories(temp.resolve(".aws/sso/cache"));
        Files.writeString(temp.resolve(".aws/config"), """
    [profile ops]
    sso_session = company
    sso_account_id = 111122223333
    sso_role_name = Restore
    region = eu-north-1
    [sso-session company]
    sso_region = eu-west-1
    sso_start_url = https://sso.test/start
    """);
        String session =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest("company".getBytes(UTF_8)));
        Files.writeString(cache.resolve(session + ".json"), """
    {"accessToken": "sso-token", "expiresAt": "2999-01-01T00:00:00Z", "region": "eu-west-1", "startUrl": "https://sso.test/start"}
    """);
        Path hosts = Files.writeString(temp.resolve("hosts"), "127.0.0.1 localhost bucket.s3.test\n");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Davit.class.getName(),
                        "backup",
                        "list",
                        "--location",
                        "s3://bucket/west",
                        "--endpoint",
                        "http://s3.test:" + port,
                        "--force-path-style=false",
                        "--profile",
                        "ops",
                        "--key-file",
                        temp.resolve("backup.key").toString())
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment()
                .putAll(Map.of(
                        "HOME",
                        temp.toString(),
                        "AWS_EC2_METADATA_DISABLED",
                        "true",
                        "AWS_ENDPOINT_URL",
                        "http://127.0.0.1:" + port));
        server.start();
        try {
            Process process = command.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);

            assertThat(process.waitFor()).as(output).isZero();
            assertThat(output).contains("nightly-1");
        } finally {
            server.stop(0);
        }
        assertThat(requests)
                .isNotEmpty()
                .allSatisfy(request -> assertThat(request)
                        .contains("bucket.s3.test:" + port, "Credential=of-role/", "/eu-north-1/s3/", "role-session"));
    }

    @Test
    void opensARepositoryWithAKmsKey() throws IOException {
        Path socket = temp.resolve("kms.sock");
        Path directory = temp.resolve("repository");
        List<String> list =
                List.of("backup", "list", "--location", directory.toString(), "--kms-endpoint", "unix://" + socket);
        KeyEncryptionKey key =
                KeyEncryptionKey.of(Base64.getMimeDecoder().decode(Files.readAllBytes(temp.resolve("backup.key"))));
        try (var _ = new FakeKmsPlugin(socket);
                Repository repository =
                        Repository.openExisting(new FileBlobStore(directory), key, InstantSource.system())) {
            repository.addKey(KeyEncryptionKey.ofKms(socket));
            repository.removeOtherKeys(KeyEncryptionKey.ofKms(socket));

            assertThat(run(list)).as("%s", output).isZero();
            assertThat(output.toString()).contains("nightly-1");
            assertThat(runWithLocalRepository("backup", "list")).isOne();
        }
        Files.deleteIfExists(socket);
        assertThat(run(list)).isOne();
        assertThat(output.toString()).contains(socket.toString());
    }

    @Test
    void rotatesTheKey() throws IOException {
        Path next = Files.write(temp.resolve("next.key"), KeyEncryptionKey.generateKeyBytes());

        assertThat(runWithLocalRepository("backup", "rotate-key", "--new-key-file", next.toString()))
                .as("%s", output)
                .isZero();

        assertThat(runWithLocalRepository("backup", "list")).isOne();
        Files.write(temp.resolve("backup.key"), Files.readAllBytes(next));
        assertThat(runWithLocalRepository("backup", "list")).isZero();
        assertThat(output.toString()).contains("nightly-1");
    }

    @Test
    void rejectsKmsEndpointCombinedWithKeyFile() {
        assertThat(runWithLocalRepository("backup", "list", "--kms-endpoint", "unix://" + temp.resolve("kms.sock")))
                .isOne();
        assertThat(output.toString()).contains("omit --key-file");
    }

    private HttpsServer startS3Stub(Credential credential) throws IOException, GeneralSecurityException {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("s3", credential.key(), new char[0], credential.chain().toArray(Certificate[]::new));
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(keys, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/bucket", this::handleS3Request);
        server.start();
        return server;
    }

    /** Serves the repository under the prefix {@code west}. */
    private void handleS3Request(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestHeaders().entrySet().toString());
        BlobStore blobStore = new FileBlobStore(temp.resolve("repository"));
        String query = exchange.getRequestURI().getQuery();
        byte[] body = query == null
                ? blobStore.readAllBytes(exchange.getRequestURI().getPath().replaceFirst("^(/bucket)?/west/", ""))
                : blobStore.list("").stream()
                        .filter(file ->
                                ("west/" + file.name()).startsWith(query.replaceFirst(".*prefix=([^&]*).*", "$1")))
                        .map(file -> "<Contents><Key>west/%s</Key><Size>%d</Size></Contents>"
                                .formatted(file.name(), file.size()))
                        .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                        .getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private int runWithLocalRepository(String... args) {
        return run(
                List.of(args),
                "--location",
                temp.resolve("repository").toString(),
                "--key-file",
                temp.resolve("backup.key").toString());
    }

    private int run(List<String> args, String... extraArgs) {
        output = new StringWriter();
        CommandLine davit = Davit.commandLine();
        davit.setOut(new PrintWriter(output, true));
        davit.setErr(new PrintWriter(output, true));
        List<String> arguments = new ArrayList<>(args);
        arguments.addAll(List.of(extraArgs));
        return davit.execute(arguments.toArray(String[]::new));
    }
}
