package io.davit.operator.runtime.management;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetSocketAddress;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** The handler for a method and a path. */
record Route(String method, PathTemplate path, Handler handler) {

    /** Computes a response, and may block. */
    interface Handler {
        WebEndpointResponse<?> handle(HttpServerRequest request, Map<String, Object> variables, Buffer body);
    }

    static Route of(ManagementRoute route) {
        return new Route(
                "GET",
                PathTemplate.of(route.path()),
                (request, variables, body) -> route.get(new InetSocketAddress(
                        request.remoteAddress().hostAddress(),
                        request.remoteAddress().port())));
    }
}
