package io.davit.network.ingress;

import io.davit.model.text.Url;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/**
 * An HTTP request as an Ingress controller sees it.
 *
 * @param path begins with a slash
 */
public record Request(boolean secure, String host, String path) {

    /** Returns the request as a backend may interpret it: unescaped, and without empty or dot segments. */
    Request normalized() {
        String unescaped = URLDecoder.decode(
                path.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
        String clean = Url.cleanPath(unescaped);
        return new Request(
                secure,
                host.endsWith(".") ? host.substring(0, host.length() - 1) : host,
                unescaped.endsWith("/") && !clean.endsWith("/") ? clean + "/" : clean);
    }
}
