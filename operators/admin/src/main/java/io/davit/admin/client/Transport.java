package io.davit.admin.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to one server, without retries. */
sealed interface Transport extends AutoCloseable permits JdkTransport, Fabric8Transport {

    /** How long to wait for a connection, and for the headers of a response. */
    Duration TIMEOUT = Duration.ofSeconds(30);

    record Request(
            String method,
            URI url,
            Map<String, List<String>> headers,
            @Nullable Body body) {}

    record Body(String contentType, String content) {}

    /**
     * @param retryAfter the {@code Retry-After} header, or an empty string
     * @param body the caller must close it
     */
    record Response(int code, String retryAfter, InputStream body) {}

    /** The JDK's client starts faster than fabric8's, but has no SOCKS proxies and always sends the URL's host with SNI. */
    static Transport create(ClientConfig config) {
        if (config.proxyUrl() != null || !config.tlsServerName().isEmpty()) {
            return new Fabric8Transport(config.toFabric8ConfigWithoutHeaders());
        }
        return new JdkTransport(config.server().getScheme().equals("https") ? config.sslContext() : null);
    }

    Response send(Request request) throws IOException, InterruptedException;

    @Override
    void close();
}
