package io.davit.apiserver.aggregation;

import io.davit.pki.FrontProxy;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Proxies that may say for whom they ask, and the headers in which they do.
 *
 * @param authorities who certifies them; never the authority of other clients, who could take any name then
 * @param names the common names that their certificates may have; none for any
 * @param extraPrefixes what the names of headers with more about the user begin with
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/authentication/#authenticating-proxy">Authenticating proxy</a>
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
            throw new IllegalArgumentException("proxies need an authority, and a header for the user's name");
        }
    }

    /**
     * Whom extension API servers have to trust: this server, and the proxies that it trusts itself.
     *
     * @param frontProxy the authority of this server, where it speaks for others
     * @param proxies null for none. Their headers are this server's, too: they may hand on all others as their clients send them
     */
    public static TrustedProxies with(X509Certificate frontProxy, @Nullable TrustedProxies proxies) {
        if (proxies == null) {
            return usual(List.of(frontProxy));
        }
        List<X509Certificate> authorities = new ArrayList<>(proxies.authorities);
        authorities.add(frontProxy);
        List<String> names = new ArrayList<>(proxies.names);
        if (!names.isEmpty() && !names.contains(FrontProxy.CLIENT)) {
            names.add(FrontProxy.CLIENT);
        }
        return new TrustedProxies(
                authorities,
                names,
                proxies.userHeaders,
                proxies.uidHeaders,
                proxies.groupHeaders,
                proxies.extraPrefixes);
    }

    /** With the names that kubeadm gives to the proxy and its headers. */
    public static TrustedProxies usual(List<X509Certificate> authorities) {
        return new TrustedProxies(
                authorities,
                List.of(FrontProxy.CLIENT),
                List.of("X-Remote-User"),
                List.of("X-Remote-Uid"),
                List.of("X-Remote-Group"),
                List.of("X-Remote-Extra-"));
    }
}
