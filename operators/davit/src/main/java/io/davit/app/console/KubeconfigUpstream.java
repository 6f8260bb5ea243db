package io.davit.app.console;

import io.davit.admin.client.ClientConfig;
import io.davit.console.Upstream;
import io.davit.operator.runtime.connection.ServerName;
import java.net.URI;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Gives the console the cluster of a kubeconfig, with credentials that are kept up to date. */
final class KubeconfigUpstream implements Upstream {

    private volatile ClientConfig config;
    private @Nullable SSLContext tls;

    KubeconfigUpstream(ClientConfig config) {
        this.config = config;
        this.tls = createSslContext(config);
    }

    private static @Nullable SSLContext createSslContext(ClientConfig config) {
        if (!config.server().getScheme().equals("https")) {
            return null;
        }
        return config.serverName().isEmpty()
                ? config.sslContext()
                : ServerName.sslContextFor(config.serverName(), config.sslContext());
    }

    @Override
    public URI server() {
        return config.server();
    }

    @Override
    public @Nullable URI proxy() {
        return config.proxy();
    }

    @Override
    public synchronized Access access() {
        ClientConfig now = config.refreshed();
        if (!Objects.equals(now.credential(), config.credential())) {
            tls = createSslContext(now);
        }
        config = now;
        return new Access(tls, now.headers(), now::onUnauthorized);
    }
}
