package io.davit.admission.application;

import io.davit.model.json.Json;
import io.davit.operator.runtime.management.ManagementRoute;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the latest scan reports at {@code /policyreports}. They cover all namespaces, so they are served only on the
 * pod's loopback address, which requires permission for {@code kubectl port-forward}.
 */
@RestController
final class ReportRoutes implements ManagementRoute {

    private static final String PATH = "/policyreports";

    private final BackgroundScan scan;

    ReportRoutes(BackgroundScan scan) {
        this.scan = scan;
    }

    @Override
    public String path() {
        return PATH;
    }

    @Override
    public WebEndpointResponse<byte[]> get(@Nullable InetSocketAddress client) {
        if (!isLocal(client)) {
            return textResponse(403, "reports are only served through kubectl port-forward");
        }
        return scan.lastReports()
                .map(reports -> new WebEndpointResponse<>(Json.bytes(reports.toJson()), MediaType.APPLICATION_JSON))
                .orElseGet(() -> textResponse(503, "no scan has completed yet"));
    }

    /** Serves the reports in a custom build with WebFlux. */
    @GetMapping(PATH)
    ResponseEntity<byte[]> reports(ServerHttpRequest request) {
        WebEndpointResponse<byte[]> response = get(request.getRemoteAddress());
        return ResponseEntity.status(response.getStatus())
                .header("Content-Type", String.valueOf(response.getContentType()))
                .body(response.getBody());
    }

    /** Does not accept the whole loopback range, because service mesh sidecars forward remote requests from it. */
    static boolean isLocal(@Nullable InetSocketAddress peer) {
        InetAddress address = peer == null ? null : peer.getAddress();
        return address != null
                && address.isLoopbackAddress()
                && (address instanceof Inet6Address || address.getHostAddress().equals("127.0.0.1"));
    }

    private static WebEndpointResponse<byte[]> textResponse(int status, String line) {
        return new WebEndpointResponse<>((line + "\n").getBytes(StandardCharsets.UTF_8), status, MediaType.TEXT_PLAIN);
    }
}
