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
 * @param maxAge the age of a sample beyond which a result counts as incomplete; null for no limit
 * @param tokenFile a file with a bearer token, which may be rotated; null for none
 * @param caFile a PEM file with the CAs that verify the server, which may be rotated; null for those of the JDK
 * @param headers the headers of each query; <code>{namespace}</code> is replaced in their values
 */
public record Prometheus(
        String url,
        Duration timeout,
        @Nullable Duration maxAge,
        @Nullable Path tokenFile,
        @Nullable Path caFile,
        Map<String, String> headers) {

    private static final String NAMESPACE_PLACEHOLDER = "{namespace}";

    /** Runs an instant query. */
    public QueryResult query(String namespace, String query) throws MissingException {
        return apiForNamespace(namespace).query(query);
    }

    /** Returns a client for the queries of a namespace, with the current credentials. */
    public PrometheusApi apiForNamespace(String namespace) throws MissingException {
        Map<String, String> all = new HashMap<>();
        headers.forEach((name, value) -> all.put(name, value.replace(NAMESPACE_PLACEHOLDER, namespace)));
        if (tokenFile != null) {
            all.put("Authorization", "Bearer " + readFile("token", tokenFile));
        }
        Endpoint.Tls tls = new Endpoint.Tls(caFile == null ? null : readFile("CA", caFile), null, null);
        Endpoint server = new Endpoint(URI.create(url.replace(NAMESPACE_PLACEHOLDER, namespace)), all, tls);
        return new PrometheusApi(BoundedHttpClient.UNRESTRICTED, server, timeout, maxAge);
    }

    private static String readFile(String description, Path file) throws MissingException {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new MissingException("cannot read the Prometheus " + description + ": " + e.getMessage());
        }
    }
}
