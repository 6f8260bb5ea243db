package io.davit.hpa.http;

import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A URL with the headers and TLS settings of requests to it.
 *
 * @param url the URL, whose user information is sent as basic authentication
 */
public record Endpoint(URI url, Map<String, String> headers, Tls tls) {

    /** An open connection stays with its server when a Service or a DNS name is pointed at another one. */
    public static final Duration MAX_CONNECTION_AGE = Duration.ofMinutes(1);

    private static final Set<String> RESERVED_HEADERS = Set.of(
            "host", "connection", "content-length", "content-type", "expect", "te", "transfer-encoding", "upgrade");

    public Endpoint {
        headers = Map.copyOf(headers);
    }

    /**
     * TLS settings in PEM format. Connections are shared only among requests with equal settings.
     *
     * @param caCertificates the trusted CAs; null for those of the JDK
     * @param certificate the client certificate; null for none
     */
    public record Tls(
            @Nullable String caCertificates,
            @Nullable String certificate,
            @Nullable String key) {

        public static final Tls DEFAULT = new Tls(null, null, null);

        public SSLContext createSslContext() throws GeneralSecurityException {
            return ClientTls.trusting(
                    caCertificates == null ? List.of() : Pem.certificates(bytes(caCertificates)),
                    certificate == null || key == null ? null : Credential.fromPem(bytes(certificate), bytes(key)));
        }

        @Override
        public String toString() {
            return "Tls";
        }
    }

    /** The user information of a URL. */
    public record Login(String username, String password) {

        public static Optional<Login> of(URI url) {
            return Optional.ofNullable(url.getRawUserInfo())
                    .map(text -> text.split(":", 2))
                    .map(parts -> new Login(decode(parts[0]), parts.length > 1 ? decode(parts[1]) : ""));
        }

        private static String decode(String text) {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        }

        @Override
        public String toString() {
            return "Login";
        }
    }

    /**
     * Parses an absolute HTTP or HTTPS URL.
     *
     * @throws IllegalArgumentException if the string is not one; the message contains no credentials
     */
    public static URI parseUrl(String url) {
        try {
            URI uri = new URI(url);
            if (uri.getHost() == null || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                throw new IllegalArgumentException("must be a URL such as http://prometheus.monitoring:9090");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a valid URL: " + e.getReason() + " at index " + e.getIndex());
        }
    }

    /**
     * Checks that a header is well-formed and affects neither the routing nor the framing of a request.
     *
     * @throws IllegalArgumentException otherwise; the message does not contain the value
     */
    public static void checkHeader(String name, String value) {
        if (!name.matches("[-A-Za-z0-9_.]+") || RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("the header '" + name + "' cannot be set");
        }
        if (value.chars().anyMatch(each -> each < ' ' || each > '~')) {
            throw new IllegalArgumentException("the header " + name + " must contain only printable ASCII characters");
        }
    }

    /** Returns the value of an {@code Authorization} header for basic authentication (RFC 7617). */
    public static String basicAuthorization(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString(bytes(user + ":" + password));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the endpoint with a suffix, such as {@code /api/v1/query}, appended to the URL's path. */
    public Endpoint withPath(String suffix) {
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        String path = url.getRawPath().replaceAll("/+$", "");
        return new Endpoint(
                URI.create(url.getScheme() + "://" + url.getRawAuthority() + path + suffix + query), headers, tls);
    }

    /** Returns the URL without its user information and query, for messages. */
    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort())
                + url.getRawPath();
    }
}
