package io.davit.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.davit.await.Await;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.Pem;
import io.davit.port.FreePort;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** A {@code docker-registry} on loopback with TLS and a password, and a {@code cosign} that can reach only loopback. */
final class PrivateRegistry implements AutoCloseable {

    private static final String MANIFEST_MEDIA_TYPE = "application/vnd.oci.image.manifest.v1+json";
    private static final String BASIC_AUTH_CREDENTIALS =
            Base64.getEncoder().encodeToString("ci:password".getBytes(StandardCharsets.UTF_8));

    private final String host = "127.0.0.1:" + FreePort.next();
    private final Path workDir;
    private final HttpClient client;
    private final Process server;

    PrivateRegistry(Path workDir) throws Exception {
        this.workDir = workDir;
        runCommand(
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=registry -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt");
        Files.writeString(
                workDir.resolve("htpasswd"), "ci:" + OpenBSDBCrypt.generate("password".toCharArray(), new byte[16], 4));
        Files.writeString(
                workDir.resolve("config.json"),
                "{\"auths\": {\"%s\": {\"auth\": \"%s\"}}}".formatted(host, BASIC_AUTH_CREDENTIALS));
        Files.writeString(workDir.resolve("registry.yaml"), """
                version: 0.1
                storage: {inmemory: {}}
                auth: {htpasswd: {realm: test, path: htpasswd}}
                http: {addr: "%s", tls: {certificate: tls.crt, key: tls.key}}
                """.formatted(host));
        client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(Pem.certificates(Files.readAllBytes(workDir.resolve("tls.crt"))), null))
                .build();
        server = startProcess("docker-registry serve registry.yaml", "registry.log");
        Await.atMost(Duration.ofMinutes(1)).until(() -> readFile("registry.log").contains("listening on"));
    }

    String host() {
        return host;
    }

    String readFile(String name) throws IOException {
        return Files.readString(workDir.resolve(name));
    }

    /** Returns the manifest of a Secret with the registry's password. */
    String pullSecret(String namespace, String name) throws IOException {
        return """
                apiVersion: v1
                kind: Secret
                metadata: {name: %s, namespace: %s}
                type: kubernetes.io/dockerconfigjson
                stringData: {.dockerconfigjson: %s}
                """.formatted(name, namespace, Json.quote(readFile("config.json")));
    }

    /** Pushes a new image, and returns its reference with both tag and digest. */
    String push(String repository) throws Exception {
        String config = "{\"author\": \"" + UUID.randomUUID() + "\"}";
        String url = "https://" + host + "/v2/" + repository;
        String upload = send("POST", url + "/blobs/uploads/", "")
                .headers()
                .firstValue("Location")
                .orElseThrow();
        send("PUT", upload + "&digest=" + digest(config), config);
        String manifest = """
                {"schemaVersion": 2, "mediaType": "%s", "layers": [],
                 "config": {"mediaType": "application/vnd.oci.image.config.v1+json", "size": %d, "digest": "%s"}}
                """.formatted(MANIFEST_MEDIA_TYPE, config.length(), digest(config));
        send("PUT", url + "/manifests/1", manifest);
        return host + "/" + repository + ":1@" + digest(manifest);
    }

    /** Pushes and signs a new image, in the format of cosign 3 or in the earlier one. */
    String pushSigned(String repository, boolean bundle, List<String> flags) throws Exception {
        String image = push(repository);
        runCommand("cosign sign --yes --oidc-disable-ambient-providers --new-bundle-format=%s %s %s"
                .formatted(bundle, String.join(" ", flags), image));
        return image;
    }

    /** Attaches the signatures of one image to another in the same repository. */
    void copySignatures(String from, String to, boolean bundle) throws Exception {
        UnaryOperator<String> url = image -> "https://"
                + image.replaceFirst("/", "/v2/").replace(":1@sha256:", "/manifests/sha256-") + (bundle ? "" : ".sig");
        send("PUT", url.apply(to), send("GET", url.apply(from), "").body());
    }

    void runCommand(String command) throws Exception {
        Process process = startProcess(command, "command.log");
        try {
            boolean succeeded = process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(succeeded).as(readFile("command.log")).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Process startProcess(String command, String log) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command.split(" ", -1))
                .directory(workDir.toFile())
                .redirectErrorStream(true)
                .redirectOutput(workDir.resolve(log).toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        // The registry is not a proxy or a TUF mirror, so any request for another host fails there.
        builder.environment()
                .putAll(Map.of(
                        "HOME",
                        workDir.toString(),
                        "DOCKER_CONFIG",
                        workDir.toString(),
                        "SSL_CERT_FILE",
                        "tls.crt",
                        "COSIGN_PASSWORD",
                        "",
                        "TUF_MIRROR",
                        "https://" + host,
                        "HTTPS_PROXY",
                        host,
                        "HTTP_PROXY",
                        host));
        return builder.start();
    }

    private HttpResponse<String> send(String method, String url, String body) throws Exception {
        String index = MANIFEST_MEDIA_TYPE.replace("manifest", "index");
        HttpResponse<String> response = client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Authorization", "Basic " + BASIC_AUTH_CREDENTIALS)
                        .header("Accept", MANIFEST_MEDIA_TYPE + "," + index)
                        .header("Content-Type", body.contains(index) ? index : MANIFEST_MEDIA_TYPE)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response;
    }

    private static String digest(String text) {
        return "sha256:" + Hashing.sha256().hashString(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        client.shutdownNow();
        server.destroyForcibly().onExit().join();
    }
}
