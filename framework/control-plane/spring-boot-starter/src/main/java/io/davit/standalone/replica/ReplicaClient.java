package io.davit.standalone.replica;

import io.davit.apiserver.application.HostedApplication.Response;
import io.davit.apiserver.server.ServerTls;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Sends requests to other replicas. They share a CA, which authenticates both sides. */
public final class ReplicaClient implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private final Keyring keyring;
    private @Nullable HttpClient client;
    private @Nullable Credential credential;

    public ReplicaClient(Keyring keyring) {
        this.keyring = keyring;
    }

    /** @param body null for a GET request */
    public Response send(String address, String path, byte @Nullable [] body, Duration timeout) throws IOException {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(new URI("https", address, path, null, null))
                    .timeout(timeout);
            if (body != null) {
                request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body));
            }
            HttpResponse<byte[]> response = client().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            return new Response(response.statusCode(), response.body());
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        }
    }

    private synchronized HttpClient client() {
        Credential current = keyring.administrator();
        if (client == null || !current.equals(credential)) {
            close();
            SSLParameters tls = new SSLParameters();
            tls.setServerNames(List.of(new SNIHostName(ServerTls.INTERNAL_NAME)));
            credential = current;
            client = HttpClient.newBuilder()
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .sslContext(ClientTls.trusting(List.of(keyring.authority()), current))
                    .sslParameters(tls)
                    .build();
        }
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.shutdown();
        }
    }
}
