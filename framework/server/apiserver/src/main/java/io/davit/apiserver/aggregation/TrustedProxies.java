package io.davit.apiserver.aggregation;

import io.davit.pki.FrontProxy;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The trusted authenticating proxies, and the headers in which they pass the user.
 *
 * @param authorities the CAs of the proxies; never the CA of ordinary clients, which could then claim any identity
 * @param names the allowed common names; empty allows any
 * @param extraPrefixes the prefixes of the headers that carry extra user information
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#authenticating-proxy">Authenticating
 *     proxy</a>
 */
public record TrustedProxies(
        List<X509Certificate> authorities,
        List<String> names,
        List<String> userHeaders,
        List<String> uidHeaders,
        List<String> groupHeaders,
        List<String> extraPrefixes) {

    public TrustedProxies {
        authorities = List.copyOf(authorities);
        names = List.copyOf(names);
        userHeaders = List.copyOf(userHeaders);
        uidHeaders = List.copyOf(uidHeaders);
        groupHeaders = List.copyOf(groupHeaders);
        extraPrefixes = List.copyOf(extraPrefixes);
        if (authorities.isEmpty() || userHeaders.isEmpty()) {
            throw new IllegalArgumentException("trusted proxies require a CA and a user name header");
        }
    }

    /**
     * Returns the proxies that extension API servers must trust: this server, and the proxies that it trusts.
     *
     * @param frontProxy this server's front proxy CA
     * @param proxies null for none. This server uses their header names too, because they may pass on all other headers
     *     from their clients unchanged
     */
    public static TrustedProxies with(X509Certificate frontProxy, @Nullable TrustedProxies proxies) {
        if (proxies == null) {
            return usual(List.of(frontProxy));
        }
        List<X509Certificate> caCertificates = new ArrayList<>(proxies.authorities);
        caCertificates.add(frontProxy);
        List<String> names = new ArrayList<>(proxies.names);
        if (!names.isEmpty() && !names.contains(FrontProxy.CLIENT)) {
            names.add(FrontProxy.CLIENT);
        }
        return new TrustedProxies(
                caCertificates,
                names,
                proxies.userHeaders,
                proxies.uidHeaders,
                proxies.groupHeaders,
                proxies.extraPrefixes);
    }

    /** Uses kubeadm's default proxy name and header names. */
    public static TrustedProxies usual(List<X509Certificate> caCertificates) {
        return new TrustedProxies(
                caCertificates,
                List.of(FrontProxy.CLIENT),
                List.of("X-Remote-User"),
                List.of("X-Remote-Uid"),
                List.of("X-Remote-Group"),
                List.of("X-Remote-Extra-"));
    }
}
