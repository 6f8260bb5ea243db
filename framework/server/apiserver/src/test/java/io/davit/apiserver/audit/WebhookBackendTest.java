package io.davit.apiserver.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.registry.request.Caller;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class WebhookBackendTest {

    private static final AuditPolicy POLICY =
            AuditPolicy.parse("{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");

    private final List<String> authorizationHeaders = new CopyOnWriteArrayList<>();
    private final List<String> auditedObjectNames = new CopyOnWriteArrayList<>();

    @Test
    @Tag("slow")
    void retriesFailedDeliveryDuringShutdown() throws IOException {
        HttpServer receiver = startFlakyReceiver();
        try {
            URI events = URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/events");
            WebhookTarget target = new WebhookTarget(events, ClientTls.trusting(List.of(), null), "its-token");
            try (Audit audit = Audit.start(new AuditOptions(POLICY, null, target), Clock.systemUTC())) {
                for (String name : List.of("a", "b", "c")) {
                    RequestInfo info = RequestInfo.of("GET", "/api/v1/nodes/" + name, Query.EMPTY);
                    audit.begin(Caller.of("jane"), info, () -> new RequestOrigin("", info.path(), List.of(), ""));
                }
            }
            assertThat(auditedObjectNames).containsExactly("a", "b", "c");
            assertThat(authorizationHeaders).containsOnly("Bearer its-token").hasSizeGreaterThan(1);
        } finally {
            receiver.stop(0);
        }
    }

    /** Rejects the first batch. */
    private HttpServer startFlakyReceiver() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/events", exchange -> {
            authorizationHeaders.add(exchange.getRequestHeaders().getFirst("Authorization"));
            JsonNode list = Json.parse(exchange.getRequestBody().readAllBytes());
            boolean first = authorizationHeaders.size() == 1;
            if (!first) {
                list.path("items")
                        .forEach(event -> auditedObjectNames.add(
                                event.path("objectRef").path("name").asString()));
            }
            exchange.sendResponseHeaders(first ? 503 : 200, -1);
            exchange.close();
        });
        server.start();
        return server;
    }
}
