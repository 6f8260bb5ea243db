package io.davit.hpa.http;

import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.model.name.Cidr;
import io.davit.model.name.Ip;
import io.davit.operator.client.Messages;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The endpoints that Autoscalers may specify. A URL must match a pattern, and each address that its host resolves to
 * must be allowed, because a tenant may control the DNS name, for example through an ExternalName Service.
 */
public final class EndpointAllowlist {

    private static final Pattern ENTRY_PATTERN = Pattern.compile(
            "(?<scheme>https?|kafka|rediss?)://(?<host>(?:\\*\\.)?[-a-zA-Z0-9.{}]+|\\[[0-9a-fA-F:]+])(?::(?<port>\\d{1,5}|\\*))?(?<path>/[^?#*]*)?");
    private static final String NAMESPACE_PLACEHOLDER = "{namespace}";
    private static final int ANY_PORT = -1;

    /** Unspecified, loopback, link-local and multicast addresses, and the cloud metadata services outside of those. */
    private static final List<Cidr> RESTRICTED_NETWORKS = Stream.of(
                    "0.0.0.0/8",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "224.0.0.0/4",
                    "100.100.100.200/32",
                    "168.63.129.16/32",
                    "::/127",
                    "fe80::/10",
                    "ff00::/8",
                    "fd00:ec2::/64",
                    "fd20:ce::254/128",
                    "64:ff9b::a9fe:0/112")
            .map(EndpointAllowlist::parseNetwork)
            .toList();

    private final List<UrlPattern> patterns;
    private final List<Cidr> networks;

    private record UrlPattern(String scheme, String host, int port, String path) {

        static UrlPattern of(String text) {
            Matcher parts = ENTRY_PATTERN.matcher(text);
            if (!parts.matches() || text.replace(NAMESPACE_PLACEHOLDER, "").contains("{")) {
                throw new IllegalArgumentException(
                        "allowed-endpoints: '%s' is not a URL pattern such as https://mimir.example.com/prometheus or http://*.{namespace}.svc:*"
                                .formatted(Messages.redact(text)));
            }
            String scheme = parts.group("scheme");
            String port = parts.group("port");
            return new UrlPattern(
                    scheme,
                    parts.group("host").toLowerCase(Locale.ROOT),
                    port == null ? defaultPort(scheme) : port.equals("*") ? ANY_PORT : Integer.parseInt(port),
                    Objects.requireNonNullElse(parts.group("path"), "").replaceAll("/+$", ""));
        }

        boolean hasVariableHost() {
            return host.startsWith("*") || host.contains(NAMESPACE_PLACEHOLDER);
        }

        boolean matches(URI url, String namespace) {
            String name = host.replace(NAMESPACE_PLACEHOLDER, namespace);
            String urlHost = url.getHost().toLowerCase(Locale.ROOT);
            return scheme.equals(url.getScheme())
                    && (name.startsWith("*") ? urlHost.endsWith(name.substring(1)) : urlHost.equals(name))
                    && (port == ANY_PORT || port == (url.getPort() < 0 ? defaultPort(scheme) : url.getPort()))
                    && (url.getRawPath() + "/").startsWith(path.replace(NAMESPACE_PLACEHOLDER, namespace) + "/");
        }

        private static int defaultPort(String scheme) {
            return switch (scheme) {
                case "https" -> 443;
                case "kafka" -> 9092;
                case "redis", "rediss" -> 6379;
                default -> 80;
            };
        }
    }

    /**
     * @param endpoints the URL patterns; empty allows nothing
     * @param networks the CIDRs that hosts may resolve to; empty allows all addresses that are not restricted
     * @throws IllegalArgumentException if an entry is invalid; the message starts with the property's name
     */
    public EndpointAllowlist(List<String> endpoints, List<String> networks) {
        this.patterns = endpoints.stream().map(UrlPattern::of).toList();
        this.networks = networks.stream().map(EndpointAllowlist::parseNetwork).toList();
        if (networks.isEmpty() && patterns.stream().anyMatch(UrlPattern::hasVariableHost)) {
            throw new IllegalArgumentException(
                    "allowed-networks is required if a host in allowed-endpoints contains * or {namespace},"
                            + " because tenants can point such a name at any address");
        }
    }

    private static Cidr parseNetwork(String text) {
        Cidr network = Cidr.strict(text);
        if (network == null) {
            throw new IllegalArgumentException("allowed-networks: '%s' %s".formatted(text, Cidr.INVALID));
        }
        return network;
    }

    /** Checks that an Autoscaler in the namespace may send requests to the endpoint. */
    public void requireAllowed(Endpoint endpoint, String namespace) throws MissingException {
        // A server may decode and normalize such a path to one outside of the allowed prefix.
        String path = endpoint.url().getPath();
        if (path.contains("..") || path.contains("\\") || path.contains("%")) {
            throw new MissingException(
                    "the path of %s must not contain '..', a backslash or an encoded '%%'".formatted(endpoint));
        }
        if (patterns.stream().noneMatch(pattern -> pattern.matches(endpoint.url(), namespace))) {
            throw new MissingException(
                    "%s is not an allowed endpoint: an administrator must add it to davit.hpa.allowed-endpoints"
                            .formatted(endpoint));
        }
    }

    /** Returns the allowed addresses of a host. Connect to these, so that a second DNS response cannot replace them. */
    public InetAddress[] resolve(String host) throws UnknownHostException {
        return new AllowlistDnsResolver(this::allows).resolve(host);
    }

    /** A restricted address is allowed only by a network within its range, not by one such as {@code 0.0.0.0/0}. */
    boolean allows(InetAddress address) {
        Ip ip = new Ip(address.getAddress());
        int minLength = RESTRICTED_NETWORKS.stream()
                .filter(range -> range.contains(ip))
                .mapToInt(Cidr::length)
                .max()
                .orElse(0);
        return networks.isEmpty()
                ? minLength == 0
                : networks.stream().anyMatch(network -> network.contains(ip) && network.length() >= minLength);
    }
}
