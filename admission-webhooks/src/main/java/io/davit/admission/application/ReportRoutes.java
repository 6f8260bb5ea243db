package io.davit.admission.application;

import io.davit.model.json.Json;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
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
final class ReportRoutes {

    private final BackgroundScan scan;

    ReportRoutes(BackgroundScan scan) {
        this.scan = scan;
    }

    @GetMapping("/policyreports")
    ResponseEntity<byte[]> reports(ServerHttpRequest request) {
        if (!isLocal(request.getRemoteAddress())) {
            return text(HttpStatus.FORBIDDEN, "reports are only served through kubectl port-forward");
        }
        return scan.last()
                .map(reports -> ResponseEntity.ok()
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(Json.bytes(reports.toJson())))
                .orElseGet(() -> text(HttpStatus.SERVICE_UNAVAILABLE, "no scan has completed yet"));
    }

    /** Does not accept the whole loopback range, because service mesh sidecars forward remote requests from it. */
    static boolean isLocal(@Nullable InetSocketAddress peer) {
        InetAddress address = peer == null ? null : peer.getAddress();
        return address != null
                && address.isLoopbackAddress()
                && (address instanceof Inet6Address || address.getHostAddress().equals("127.0.0.1"));
    }

    private static ResponseEntity<byte[]> text(HttpStatus status, String line) {
        return ResponseEntity.status(status)
                .contentType(MediaType.TEXT_PLAIN)
                .body((line + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
