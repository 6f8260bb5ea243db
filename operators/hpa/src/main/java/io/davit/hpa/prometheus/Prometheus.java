package io.davit.hpa.prometheus;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.BoundedHttpClient;
import io.davit.hpa.http.Endpoint;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Prometheus server that the administrator has configured.
 *
 * @param url the server URL; <code>{namespace}</code> is replaced with the autoscaler's namespace, for multi-tenant proxies
 * @param timeout the query timeout
 * @param maxAge the maximum age of a sample
 * @param tokenFile a file with a bearer token, which may be rotated; null for none
 * @param headers the headers of each query; <code>{namespace}</code> is replaced in their values
 */
public record Prometheus(
        String url,
        Duration timeout,
        Duration maxAge,
        @Nullable Path tokenFile,
        Map<String, String> headers) {

    private static final String NAMESPACE = "{namespace}";

    /** Runs an instant query. */
    public QueryResult query(String namespace, String query) throws MissingException {
        Map<String, String> all = new HashMap<>();
        headers.forEach((name, value) -> all.put(name, value.replace(NAMESPACE, namespace)));
        if (tokenFile != null) {
            all.put("Authorization", "Bearer " + token(tokenFile));
        }
        Endpoint server = new Endpoint(URI.create(url.replace(NAMESPACE, namespace)), all, Endpoint.Tls.DEFAULT);
        return new PrometheusApi(BoundedHttpClient.TRUSTED, server, timeout, maxAge).query(query);
    }

    private static String token(Path file) throws MissingException {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new MissingException("cannot read the Prometheus token: " + e.getMessage());
        }
    }
}
