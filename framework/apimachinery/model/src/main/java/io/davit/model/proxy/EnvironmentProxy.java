package io.davit.model.proxy;

import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects a proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY}, as the cloud providers' CLIs do.
 * Loopback addresses and metadata servers are always reached directly.
 */
public final class EnvironmentProxy extends ProxySelector {

    public static final EnvironmentProxy SYSTEM = new EnvironmentProxy(System.getenv());

    private static final String BUILT_IN_NO_PROXY =
            "localhost,127.0.0.0/8,::1,169.254.0.0/16,fd00:ec2::/32,metadata.google.internal";

    private final Map<String, String> environment;

    /** Shared, because only connections with the same authenticator are reused. */
    private final Authenticator proxyAuthenticator = new ProxyAuthenticator();

    /** The JVM's selector, once this one has replaced it. */
    private volatile @Nullable ProxySelector previousSelector;

    EnvironmentProxy(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Makes this the JVM's default selector. The JVM itself ignores the proxy variables.
     *
     * @throws IllegalArgumentException if a variable is not an HTTP URL
     */
    public synchronized void setAsDefault() {
        if (previousSelector == null
                && !Stream.of("http", "https")
                        .flatMap(scheme -> proxyForScheme(scheme).stream())
                        .toList()
                        .isEmpty()) {
            previousSelector = ProxySelector.getDefault();
            ProxySelector.setDefault(this);
            authenticator().ifPresent(Authenticator::setDefault);
        }
    }

    /** Returns whether the target is exempt from the proxy. */
    public boolean isDirect(URI target) {
        String direct =
                BUILT_IN_NO_PROXY + "," + environmentVariable("NO_PROXY").orElse("");
        return Stream.of(direct.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(rule -> matchesNoProxyRule(rule, target));
    }

    public boolean hasHttpsProxy() {
        return environmentVariable("HTTPS_PROXY").isPresent();
    }

    /** Returns the URL of the target's proxy with its credentials and a port, for clients that ignore selectors. */
    public Optional<String> proxyUrlFor(URI target) {
        return isDirect(target)
                ? Optional.empty()
                : proxyForScheme(target.getScheme())
                        .map(url -> "http://" + url.getRawAuthority() + (url.getPort() < 0 ? ":80" : ""));
    }

    private Optional<URI> proxyForScheme(String scheme) {
        String name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
        return environmentVariable(name).map(value -> {
            try {
                URI url = new URI(value.contains("://") ? value : "http://" + value);
                if ("http".equals(url.getScheme()) && url.getHost() != null) {
                    return url;
                }
            } catch (URISyntaxException e) {
                // reported below, without the value, which may contain a password
            }
            throw new IllegalArgumentException(name + " must be a URL such as http://proxy.example.com:3128");
        });
    }

    @Override
    public List<Proxy> select(URI target) {
        if (isDirect(target)) {
            return List.of(Proxy.NO_PROXY);
        }
        return proxyForScheme(target.getScheme())
                .map(url -> List.of(new Proxy(
                        Proxy.Type.HTTP,
                        InetSocketAddress.createUnresolved(url.getHost(), url.getPort() < 0 ? 80 : url.getPort()))))
                .orElseGet(() -> Objects.requireNonNullElseGet(previousSelector, ProxySelector::getDefault)
                        .select(target));
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // There is no other proxy to try.
    }

    /** Configures a client with the proxy and its credentials. */
    public HttpClient.Builder configure(HttpClient.Builder client) {
        authenticator().ifPresent(client::authenticator);
        return client.proxy(this);
    }

    public HttpURLConnection open(URL url) throws IOException {
        Proxy proxy = select(URI.create(url.getProtocol() + "://" + url.getAuthority()))
                .getFirst();
        Optional<Authenticator> authenticator = authenticator();
        HttpURLConnection connection = (HttpURLConnection) url.openConnection(proxy);
        authenticator.ifPresent(connection::setAuthenticator);
        return connection;
    }

    /** Returns an authenticator if a proxy's URL has credentials. */
    private Optional<Authenticator> authenticator() {
        if (Stream.of("HTTPS_PROXY", "HTTP_PROXY")
                .noneMatch(name -> environmentVariable(name).orElse("").contains("@"))) {
            return Optional.empty();
        }
        // By default, the JDK does not use Basic authentication for CONNECT.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
        return Optional.of(proxyAuthenticator);
    }

    private static boolean matchesNoProxyRule(String rule, URI target) {
        String host = String.valueOf(target.getHost()).toLowerCase(Locale.ROOT);
        int port = target.getPort() >= 0 ? target.getPort() : target.getScheme().equals("https") ? 443 : 80;
        String suffix = "." + rule.replaceFirst("^\\*?\\.", "");
        return rule.equals("*")
                || ("." + host).endsWith(suffix)
                || ("." + host + ":" + port).endsWith(suffix)
                || isInRange(host, rule);
    }

    private static boolean isInRange(String host, String cidr) {
        Ip address = Ip.lenient(host.replaceAll("[\\[\\]]", ""));
        Cidr range = Cidr.lenient(cidr);
        return address != null && (range == null ? address.equals(Ip.lenient(cidr)) : range.contains(address));
    }

    private Optional<String> environmentVariable(String name) {
        return Stream.of(name, name.toLowerCase(Locale.ROOT))
                .map(each -> environment.getOrDefault(each, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private final class ProxyAuthenticator extends Authenticator {
        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.PROXY || getRequestingURL() == null) {
                return null;
            }
            return proxyForScheme(getRequestingURL().getProtocol())
                    .map(URI::getUserInfo)
                    .map(user -> user.split(":", 2))
                    .map(user -> new PasswordAuthentication(user[0], (user.length == 1 ? "" : user[1]).toCharArray()))
                    .orElse(null);
        }
    }
}
