package io.davit.test.corpus;

import io.davit.model.json.Json;
import io.davit.test.RunningDavit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** Sends plain HTTP requests as an administrator. A timeout fails the test. */
final class CorpusClient {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);

    private final HttpClient httpClient;
    private final URI url;
    private final String token;

    CorpusClient(RunningDavit davit) {
        url = davit.url();
        token = davit.tokenOf("admin");
        httpClient = HttpClient.newBuilder()
                .sslContext(createSslContext(davit.config("admin").getCaCertData()))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    ApiResponse get(String path) throws IOException, InterruptedException {
        return send("GET", path, "application/json", Optional.empty());
    }

    ApiResponse delete(String path) throws IOException, InterruptedException {
        return send("DELETE", path, "application/json", Optional.empty());
    }

    ApiResponse post(String path, JsonNode body) throws IOException, InterruptedException {
        return send("POST", path, "application/json", Optional.of(body.toString()));
    }

    ApiResponse put(String path, JsonNode body) throws IOException, InterruptedException {
        return send("PUT", path, "application/json", Optional.of(body.toString()));
    }

    ApiResponse patch(String path, String type, JsonNode body) throws IOException, InterruptedException {
        return send("PATCH", path, type, Optional.of(body.toString()));
    }

    ApiResponse send(String method, String path, String type, Optional<String> body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url.resolve(path))
                .timeout(REQUEST_TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json")
                .header("User-Agent", "writer/1")
                .header("Content-Type", type)
                .method(method, body.map(BodyPublishers::ofString).orElseGet(BodyPublishers::noBody))
                .build();
        HttpResponse<String> response = httpClient.send(request, BodyHandlers.ofString());
        return new ApiResponse(response.statusCode(), parseWarnings(response), parseBody(response.body()));
    }

    private static List<String> parseWarnings(HttpResponse<String> response) {
        return response.headers().allValues("warning").stream()
                .map(each ->
                        each.substring(each.indexOf('"') + 1, each.length() - 1).replace("\\\"", "\""))
                .sorted()
                .toList();
    }

    private static JsonNode parseBody(String body) {
        return body.startsWith("{") ? Json.parse(body) : StringNode.valueOf(body);
    }

    private static SSLContext createSslContext(String caCertData) {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null);
            trusted.setCertificateEntry(
                    "authority",
                    CertificateFactory.getInstance("X.509")
                            .generateCertificate(
                                    new ByteArrayInputStream(Base64.getDecoder().decode(caCertData))));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return tls;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("the authority of the server can't be trusted", e);
        }
    }
}
