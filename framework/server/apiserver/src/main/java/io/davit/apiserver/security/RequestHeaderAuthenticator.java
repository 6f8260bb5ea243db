package io.davit.apiserver.security;

import io.davit.apiserver.aggregation.TrustedProxies;
import io.davit.registry.request.Caller;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Authenticates users from the request headers of a trusted proxy. The headers are ignored for other clients. */
public final class RequestHeaderAuthenticator implements Authenticator {

    private final TrustedProxies trustedProxies;

    public RequestHeaderAuthenticator(TrustedProxies trustedProxies) {
        this.trustedProxies = trustedProxies;
    }

    @Override
    public @Nullable Identity identify(Credentials credentials) {
        String name = firstHeaderValue(credentials.headers(), trustedProxies.userHeaders());
        if (name.isEmpty() || !isTrustedProxy(credentials)) {
            return null;
        }
        List<String> groups = new ArrayList<>();
        trustedProxies
                .groupHeaders()
                .forEach(header -> groups.addAll(credentials.headers().getOrEmpty(header)));
        return Identity.of(new Caller(
                name,
                firstHeaderValue(credentials.headers(), trustedProxies.uidHeaders()),
                groups,
                readExtra(credentials.headers())));
    }

    private boolean isTrustedProxy(Credentials credentials) {
        ClientConnection connection = credentials.connection();
        X509Certificate certificate = credentials.certificate();
        return connection != null
                && certificate != null
                && connection.secondsUntilCertificateExpiry() >= 0
                && (trustedProxies.names().isEmpty()
                        || trustedProxies.names().contains(X509Authenticator.commonName(certificate)))
                && connection.isSignedBy(trustedProxies.authorities());
    }

    private static String firstHeaderValue(HttpHeaders headers, List<String> names) {
        return names.stream()
                .flatMap(name -> headers.getOrEmpty(name).stream())
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Map<String, List<String>> readExtra(HttpHeaders headers) {
        Map<String, List<String>> extra = new TreeMap<>();
        for (String header : headers.headerNames()) {
            for (String prefix : trustedProxies.extraPrefixes()) {
                if (header.length() > prefix.length() && header.regionMatches(true, 0, prefix, 0, prefix.length())) {
                    extra.computeIfAbsent(unescapeKey(header.substring(prefix.length())), key -> new ArrayList<>())
                            .addAll(headers.getOrEmpty(header));
                    break;
                }
            }
        }
        return extra;
    }

    /** Unescapes an extra key, which may contain characters that are not allowed in header names. */
    private static String unescapeKey(String escaped) {
        String lower = escaped.toLowerCase(Locale.ROOT);
        try {
            return URLDecoder.decode(lower.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEscaped) {
            return lower;
        }
    }
}
