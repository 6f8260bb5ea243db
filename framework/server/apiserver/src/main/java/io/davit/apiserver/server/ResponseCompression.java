package io.davit.apiserver.server;

import io.davit.apiserver.endpoint.ApiRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.compression.GzipOption;

/**
 * Compresses responses with a known length above 128 KiB if the client accepts gzip, like kube-apiserver's
 * APIResponseCompression. Streams are not compressed, because each event must arrive immediately. The level is low,
 * because clients are usually nearby.
 */
public final class ResponseCompression {

    private static final int COMPRESSION_THRESHOLD_BYTES = 128 * 1024;
    private static final int GZIP_LEVEL = 1;

    private ResponseCompression() {}

    public static HttpServer enableOn(HttpServer server) {
        return server.compress(ResponseCompression::shouldCompress)
                .compressOptions(
                        GzipOption.builder().compressionLevel(GZIP_LEVEL).build());
    }

    /** OpenAPI v3 documents are cached by clients and sent uncompressed. */
    private static boolean shouldCompress(HttpServerRequest request, HttpServerResponse response) {
        HttpHeaders headers = response.responseHeaders();
        if (headers.getInt(HttpHeaderNames.CONTENT_LENGTH, 0) <= COMPRESSION_THRESHOLD_BYTES
                || request.requestHeaders()
                        .get(ApiRequest.RAW_REQUEST_URI_HEADER, "")
                        .startsWith("/openapi/v3")
                || !acceptsGzip(request)) {
            return false;
        }
        headers.add(HttpHeaderNames.VARY, HttpHeaderNames.ACCEPT_ENCODING);
        return true;
    }

    private static boolean acceptsGzip(HttpServerRequest request) {
        return request.requestHeaders().getAll(HttpHeaderNames.ACCEPT_ENCODING).stream()
                .anyMatch(accepted -> accepted.contains("gzip"));
    }
}
