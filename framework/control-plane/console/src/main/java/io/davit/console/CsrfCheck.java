package io.davit.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Detects cross-site requests (CSRF). Browsers attach their client certificate to such requests, whichever site sent
 * them.
 *
 * @see <a href="https://www.w3.org/TR/fetch-metadata/">Fetch Metadata Request Headers</a>
 */
final class CsrfCheck {

    private CsrfCheck() {}

    /**
     * Returns whether to reject the request as cross-site. Link navigation is allowed, as are requests with a token,
     * which another site cannot add.
     */
    static boolean isForbidden(HttpServerRequest request) {
        HttpHeaders headers = request.requestHeaders();
        if (headers.contains(HttpHeaderNames.AUTHORIZATION)) {
            return false;
        }
        String site = headers.get("Sec-Fetch-Site");
        if (site == null) {
            return isForeignOrigin(headers);
        }
        if (site.equals("same-origin") || site.equals("none")) {
            return false;
        }
        boolean isLink = request.method().equals(HttpMethod.GET) && "document".equals(headers.get("Sec-Fetch-Dest"));
        return !isLink;
    }

    /**
     * Checks the {@code Origin} header, because WebSockets have no fetch metadata. Only browsers are checked: some
     * client libraries send an arbitrary origin.
     */
    private static boolean isForeignOrigin(HttpHeaders headers) {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        return origin != null
                && headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/")
                && !origin.endsWith("://" + headers.get(HttpHeaderNames.HOST))
                && !origin.endsWith("://" + externalHost(headers));
    }

    /** Returns the host that the browser requested. Another site cannot make a browser send the proxy's header. */
    static String externalHost(HttpHeaders headers) {
        return headers.get("X-Forwarded-Host", headers.get(HttpHeaderNames.HOST, ""))
                .split(",", 2)[0]
                .strip();
    }
}
