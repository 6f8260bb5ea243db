package io.davit.repository.blobstore;

import com.google.api.client.http.HttpBackOffIOExceptionHandler;
import com.google.api.client.http.HttpBackOffUnsuccessfulResponseHandler;
import com.google.api.client.http.HttpRequest;
import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.javanet.NetHttpTransport;
import com.google.api.client.json.gson.GsonFactory;
import com.google.api.client.util.BackOff;
import com.google.api.client.util.ExponentialBackOff;
import com.google.api.services.storage.Storage;
import com.google.api.services.storage.StorageScopes;
import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import com.google.auth.oauth2.ServiceAccountCredentials;
import io.davit.model.json.Json;
import io.davit.model.proxy.EnvironmentProxy;
import io.davit.repository.blobstore.GcsCredentials.CredentialFile;
import io.davit.repository.blobstore.GcsCredentials.MetadataServer;
import io.davit.repository.blobstore.GcsCredentials.ServiceAccountKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.HttpsURLConnection;
import tools.jackson.databind.JsonNode;

/**
 * Configures Google's client of the JSON API for a bucket. It uses the given credentials and never falls back to
 * others.
 *
 * <p>The library {@code google-cloud-storage} would add gRPC transports, Conscrypt and OpenTelemetry.
 */
final class GcsClients {

    private GcsClients() {}

    /** Thrown by a request that was not sent, because no access token is available. */
    static final class TokenException extends IOException {

        private static final long serialVersionUID = 1;

        TokenException(Exception cause) {
            super(cause.getMessage(), cause);
        }
    }

    static HttpTransport createTransport(GcsBucket bucket) {
        return transportBuilder(bucket).build();
    }

    static Storage create(GcsBucket bucket, HttpTransport transport, int maxAttempts) {
        GoogleCredentials credentials = switch (bucket.credentials()) {
            case ServiceAccountKey(String json) ->
                parseServiceAccountKey(
                        json,
                        transportBuilder(bucket)
                                .setConnectionFactory(GcsClients::openHttps)
                                .build());
            case CredentialFile(Path path) -> readCredentials(path, transport);
            case MetadataServer _ ->
                ComputeEngineCredentials.newBuilder()
                        .setHttpTransportFactory(() -> transport)
                        .build();
        };
        return new Storage.Builder(transport, GsonFactory.getDefaultInstance(), request -> {
                    configure(request, maxAttempts);
                    try {
                        credentials.getRequestMetadata(bucket.url()).forEach(request.getHeaders()::put);
                    } catch (IOException | RuntimeException e) {
                        throw new TokenException(e);
                    }
                })
                .setRootUrl(bucket.url().toString())
                .setApplicationName("davit")
                .build();
    }

    private static void configure(HttpRequest request, int maxAttempts) {
        request.setConnectTimeout((int) RequestLimits.CONNECT_TIMEOUT.toMillis())
                .setReadTimeout((int) RequestLimits.READ_TIMEOUT.toMillis())
                .setFollowRedirects(false)
                .setNumberOfRetries(maxAttempts - 1)
                .setIOExceptionHandler(new HttpBackOffIOExceptionHandler(newBackOff()))
                .setUnsuccessfulResponseHandler(new HttpBackOffUnsuccessfulResponseHandler(newBackOff())
                        .setBackOffRequired(response -> response.getStatusCode() == 408
                                || response.getStatusCode() == 429
                                || response.getStatusCode() >= 500));
    }

    private static BackOff newBackOff() {
        return new ExponentialBackOff.Builder()
                .setInitialIntervalMillis((int) RequestLimits.INITIAL_BACKOFF.toMillis())
                .setMultiplier(2)
                .build();
    }

    private static NetHttpTransport.Builder transportBuilder(GcsBucket bucket) {
        NetHttpTransport.Builder builder =
                new NetHttpTransport.Builder().setConnectionFactory(EnvironmentProxy.SYSTEM::open);
        bucket.caBundle()
                .ifPresent(bundle -> builder.setSslSocketFactory(
                        CaBundles.withSystemRoots(bundle).getSocketFactory()));
        return builder;
    }

    /** Keeps a key's token endpoint from redirecting to a server without TLS, such as a metadata server. */
    private static HttpsURLConnection openHttps(URL url) throws IOException {
        if (!url.getProtocol().equals("https")) {
            throw new IOException("the token endpoint redirected to a URL without TLS");
        }
        return (HttpsURLConnection) EnvironmentProxy.SYSTEM.open(url);
    }

    /** Passes only the fields of a key to the library. Parsers' messages are dropped, because they quote the input. */
    private static GoogleCredentials parseServiceAccountKey(String json, HttpTransport transport) {
        JsonNode key;
        try {
            key = Json.parse(json);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("the service account key is not JSON");
        }
        if (!requireStringField(key, "type").equals("service_account")) {
            throw new IllegalArgumentException("the service account key must have the type service_account");
        }
        String tokenUri = requireStringField(key, "token_uri");
        if (!tokenUri.startsWith("https://")) {
            throw new IllegalArgumentException("the token_uri of the service account key must begin with https://");
        }
        ServiceAccountCredentials.Builder builder = ServiceAccountCredentials.newBuilder()
                .setClientEmail(requireStringField(key, "client_email"))
                .setPrivateKeyId(requireStringField(key, "private_key_id"))
                .setTokenServerUri(URI.create(tokenUri))
                .setHttpTransportFactory(() -> transport);
        String privateKey = requireStringField(key, "private_key");
        try {
            builder.setPrivateKeyString(privateKey);
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException("the private_key of the service account key is not a PKCS #8 RSA key");
        }
        return builder.build().createScoped(StorageScopes.DEVSTORAGE_READ_WRITE);
    }

    private static String requireStringField(JsonNode key, String field) {
        if (!key.path(field).isString()) {
            throw new IllegalArgumentException("the service account key has no " + field);
        }
        return key.path(field).asString();
    }

    private static GoogleCredentials readCredentials(Path path, HttpTransport transport) {
        try (InputStream content = Files.newInputStream(path)) {
            return GoogleCredentials.fromStream(content, () -> transport).createScoped(StorageScopes.CLOUD_PLATFORM);
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException(
                    Files.isReadable(path) ? path + " is not a Google credential file" : "cannot read " + path, e);
        }
    }
}
