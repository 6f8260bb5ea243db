package io.davit.console;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Recognizes what a page of another origin makes a browser send. A browser adds its client certificate to such requests, whoever wrote the page.
 *
 * @see <a href="https://www.w3.org/TR/fetch-metadata/">Fetch Metadata Request Headers</a>
 */
final class CrossSite {

    private CrossSite() {}

    /** Links may be followed. Requests with a token are not forged either: no page can add one for another origin. */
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

    /** WebSockets come without fetch metadata. Some client libraries make up an origin, so only those of browsers count. */
    private static boolean isForeignOrigin(HttpHeaders headers) {
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        return origin != null
                && headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/")
                && !origin.endsWith("://" + headers.get(HttpHeaderNames.HOST));
    }
}
