package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.console.Upstream;
import io.davit.operator.runtime.connection.ServerNameSslContextSpi;
import java.net.URI;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Gives the console the cluster of a kubeconfig, with credentials that are kept up to date. */
final class KubeconfigUpstream implements Upstream {

    private volatile ClientConfig config;
    private @Nullable SSLContext sslContext;

    KubeconfigUpstream(ClientConfig config) {
        this.config = config;
        this.sslContext = createSslContext(config);
    }

    private static @Nullable SSLContext createSslContext(ClientConfig config) {
        if (!config.server().getScheme().equals("https")) {
            return null;
        }
        return config.tlsServerName().isEmpty()
                ? config.sslContext()
                : ServerNameSslContextSpi.sslContextFor(config.tlsServerName(), config.sslContext());
    }

    @Override
    public URI server() {
        return config.server();
    }

    @Override
    public @Nullable URI proxyUrl() {
        return config.proxyUrl();
    }

    @Override
    public synchronized RequestCredentials credentials() {
        ClientConfig refreshed = config.withRefreshedCredentials();
        if (!Objects.equals(refreshed.credential(), config.credential())) {
            sslContext = createSslContext(refreshed);
        }
        config = refreshed;
        return new RequestCredentials(sslContext, refreshed.headers(), refreshed::onUnauthorized);
    }
}
