package io.davit.admission.registry;

import io.davit.model.proxy.EnvironmentProxy;
import io.davit.pki.ClientTls;
import io.davit.pki.Pem;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Sends requests to allowed hosts, with limits on their duration and on the size of responses.
 *
 * <p>The allowed hosts and the limits also apply to every redirect and token request, which is why Davit reads
 * registries itself.
 */
public final class RegistryTransport implements AutoCloseable {

    private static final int MAX_RESPONSE_BYTES = 1 << 20;
    private static final int MAX_REDIRECTS = 4;
    private static final String ACCEPTED_MEDIA_TYPES = String.join(
            ", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json",
            "*/*");

    private final AllowedRegistries allowedRegistries;
    private final HttpClient client;

    /** @param caBundle PEM certificates to trust in addition to the JDK's; may be empty */
    public RegistryTransport(AllowedRegistries allowedRegistries, String caBundle) throws GeneralSecurityException {
        this.allowedRegistries = allowedRegistries;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(EnvironmentProxy.SYSTEM)
                .connectTimeout(Duration.ofSeconds(5))
                .sslContext(ClientTls.trusting(caBundle.isBlank() ? List.of() : withSystemCas(caBundle), null))
                .build();
    }

    private static List<X509Certificate> withSystemCas(String caBundle) throws GeneralSecurityException {
        TrustManagerFactory defaults = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        defaults.init((KeyStore) null);
        return Stream.concat(
                        Pem.certificates(caBundle.getBytes(StandardCharsets.UTF_8)).stream(),
                        Stream.of(((X509TrustManager) defaults.getTrustManagers()[0]).getAcceptedIssuers()))
                .toList();
    }

    public AllowedRegistries allowedRegistries() {
        return allowedRegistries;
    }

    /**
     * Sends a request and follows its redirects.
     *
     * @param authorization empty for none; never sent to another host
     * @param deadlineNanos in terms of {@link System#nanoTime()}
     */
    HttpResponse<byte[]> send(String method, String url, String authorization, long deadlineNanos)
            throws RegistryException {
        try {
            URI first = URI.create(url);
            URI next = first;
            for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
                HttpRequest.Builder request = HttpRequest.newBuilder(next)
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .header("Accept", ACCEPTED_MEDIA_TYPES);
                if (!authorization.isEmpty() && next.getAuthority().equals(first.getAuthority())) {
                    request.header("Authorization", authorization);
                }
                HttpResponse<byte[]> response = exchange(request.build(), deadlineNanos);
                Optional<String> location = response.headers().firstValue("Location");
                if (response.statusCode() / 100 != 3 || location.isEmpty()) {
                    return response;
                }
                next = next.resolve(location.get());
            }
            throw new RegistryException("the registry redirects too often");
        } catch (IllegalArgumentException e) {
            // Its message would quote the value.
            throw new RegistryException("the registry returned an invalid URL or token");
        }
    }

    private HttpResponse<byte[]> exchange(HttpRequest request, long deadlineNanos) throws RegistryException {
        allowedRegistries.requireAllowed(request.uri());
        String host = request.uri().getHost();
        if (deadlineNanos - System.nanoTime() < 0) {
            throw new RegistryException("the registry is too slow");
        }
        Future<HttpResponse<byte[]>> response = client.sendAsync(
                request,
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES));
        try {
            return response.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new RegistryException("the request to " + host + " failed: " + e.getCause());
        } catch (TimeoutException e) {
            throw new RegistryException("the request to " + host + " timed out");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RegistryException("the service is shutting down");
        } finally {
            response.cancel(true);
        }
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
