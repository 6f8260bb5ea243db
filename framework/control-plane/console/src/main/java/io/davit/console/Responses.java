package io.davit.console;

import io.davit.apiserver.security.Frontend.Visit;
import io.davit.apiserver.status.Statuses;
import io.davit.console.Assets.Asset;
import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerResponse;
import tools.jackson.databind.JsonNode;

/** Sends the console's own responses, with security headers. */
final class Responses {

    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'; trusted-types 'none'";

    private Responses() {}

    static Mono<Void> sendJson(Visit visit, JsonNode body) {
        return sendJson(visit, HttpResponseStatus.OK.code(), body);
    }

    static Mono<Void> sendError(Visit visit, ApiException rejection) {
        return sendJson(visit, rejection.code(), Statuses.fromException(rejection));
    }

    static Mono<Void> redirect(Visit visit, String location) {
        return withSecurityHeaders(visit)
                .status(HttpResponseStatus.FOUND)
                .header(HttpHeaderNames.LOCATION, location)
                .send();
    }

    static Mono<Void> sendAsset(Visit visit, Asset asset) {
        HttpHeaders headers = visit.request().requestHeaders();
        HttpServerResponse response = withSecurityHeaders(visit)
                .header(HttpHeaderNames.CACHE_CONTROL, "no-cache")
                .header(HttpHeaderNames.ETAG, asset.etag)
                .header(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING);
        if (asset.etag.equals(headers.get(HttpHeaderNames.IF_NONE_MATCH))) {
            return response.status(HttpResponseStatus.NOT_MODIFIED).send();
        }
        return headers.get(HttpHeaderNames.ACCEPT_ENCODING, "").contains("gzip")
                ? send(response.header(HttpHeaderNames.CONTENT_ENCODING, "gzip"), asset.contentType, asset.gzipped)
                : send(response, asset.contentType, asset.uncompressed);
    }

    private static Mono<Void> sendJson(Visit visit, int code, JsonNode body) {
        HttpServerResponse response =
                withSecurityHeaders(visit).status(code).header(HttpHeaderNames.CACHE_CONTROL, "no-store");
        return send(response, "application/json", Json.bytes(body));
    }

    private static Mono<Void> send(HttpServerResponse response, String type, byte[] body) {
        return response.header(HttpHeaderNames.CONTENT_TYPE, type)
                .header(HttpHeaderNames.CONTENT_LENGTH, Integer.toString(body.length))
                .sendObject(Unpooled.wrappedBuffer(body))
                .then();
    }

    private static HttpServerResponse withSecurityHeaders(Visit visit) {
        return visit.response()
                .header(HttpHeaderNames.CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY)
                .header(HttpHeaderNames.X_FRAME_OPTIONS, "DENY")
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .header("Cross-Origin-Opener-Policy", "same-origin")
                .header("Cross-Origin-Resource-Policy", "same-origin");
    }
}
