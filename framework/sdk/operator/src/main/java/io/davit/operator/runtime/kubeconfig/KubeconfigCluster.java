package io.davit.operator.runtime.kubeconfig;

import static io.fabric8.kubernetes.client.utils.Utils.isNullOrEmpty;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.Config;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;

/** A validated cluster entry of a kubeconfig. */
public final class KubeconfigCluster {

    private final Cluster entry;
    private final SourceFile source;
    private final URI server;
    private final @Nullable URI proxy;

    KubeconfigCluster(Cluster entry, SourceFile source) {
        this.entry = entry;
        this.source = source;
        this.server = parseServerUrl(Objects.requireNonNullElse(entry.getServer(), ""), source);
        this.proxy = isNullOrEmpty(entry.getProxyUrl()) ? null : parseProxyUrl(entry.getProxyUrl(), source);
        String name = serverName();
        if (!name.isEmpty() && !name.contains(":")) {
            try {
                var unused = new SNIHostName(name);
            } catch (IllegalArgumentException ignored) {
                throw source.newException("has an invalid tls-server-name: " + name, "");
            }
        }
    }

    private static URI parseServerUrl(String text, SourceFile source) {
        if (text.isEmpty()) {
            throw source.newException("has no server URL", "");
        }
        URI url = parseUrl((text.contains("://") ? text : "https://" + text).replaceFirst("/$", ""));
        if (url == null || !(url.getScheme().equals("https") || url.getScheme().equals("http"))) {
            throw source.newException("has an invalid server URL: " + text, "");
        }
        return url;
    }

    /** The messages omit the URL, which may contain a password. */
    private static URI parseProxyUrl(String text, SourceFile source) {
        String remedy = "use a URL such as http://proxy.example.com:3128 or socks5://localhost:1080";
        URI url = parseUrl(text);
        if (url == null) {
            throw source.newException("has an invalid proxy-url", remedy);
        }
        // fabric8 would connect to an https proxy without TLS.
        int port = switch (url.getScheme()) {
            case "http" -> 80;
            case "socks5" -> 1080;
            default ->
                throw source.newException("has a proxy-url with the unsupported scheme " + url.getScheme(), remedy);
        };
        return url.getPort() < 0 ? URI.create(url.getScheme() + "://" + url.getRawAuthority() + ":" + port) : url;
    }

    private static @Nullable URI parseUrl(String text) {
        try {
            URI url = new URI(text);
            return url.getScheme() == null || url.getHost() == null ? null : url;
        } catch (URISyntaxException ignored) {
            return null;
        }
    }

    /** Returns the server's URL, without a trailing slash. */
    public URI server() {
        return server;
    }

    /** Returns the {@code proxy-url}: an {@code http} or {@code socks5} URL with a port, or null. */
    public @Nullable URI proxy() {
        return proxy;
    }

    /** Returns the {@code tls-server-name}, or an empty string. */
    public String serverName() {
        return Objects.requireNonNullElse(entry.getTlsServerName(), "");
    }

    public boolean skipsTlsVerify() {
        return Boolean.TRUE.equals(entry.getInsecureSkipTlsVerify());
    }

    /** Returns the CA certificates as PEM, or an empty string. */
    public String readCaCertificates() {
        return source.readPem(
                "certificate-authority", entry.getCertificateAuthorityData(), entry.getCertificateAuthority());
    }

    /**
     * Sets the server name and the proxy. fabric8 itself ignores an {@code http} proxy for an {@code https} server, and
     * lets {@code NO_PROXY} override the {@code proxy-url}.
     */
    public void applyServerNameAndProxy(Config config) {
        config.setTlsServerName(serverName().isEmpty() ? null : serverName());
        if (proxy != null) {
            config.setHttpProxy(proxy.toString());
            config.setHttpsProxy(proxy.toString());
            config.setNoProxy(new String[0]);
        }
    }

    Cluster entry() {
        return entry;
    }

    SourceFile source() {
        return source;
    }
}
