package io.davit.admin.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientException;
import io.davit.admin.client.RawApiClient;
import io.davit.model.json.Json;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ClusterTest {

    private final List<String> requests = new ArrayList<>();

    @Test
    void paginatesAndCachesLists() {
        Cluster cluster = clusterWith(nodeListPage("a", "x/y="), nodeListPage("b", ""));

        assertThat(cluster.listAll(AuditedResource.NODES).map(ClusterObject::name))
                .containsExactly("a", "b");
        assertThat(cluster.listAll(AuditedResource.NODES)).hasSize(2);
        assertThat(requests)
                .containsExactly("/version", "/api/v1/nodes?limit=500", "/api/v1/nodes?limit=500&continue=x%2Fy%3D");
    }

    @Test
    void restartsAnExpiredList() {
        Cluster cluster = clusterWith(nodeListPage("a", "next"), errorResponse(410), nodeListPage("b", ""));

        assertThat(cluster.listAll(AuditedResource.NODES).map(ClusterObject::name))
                .containsExactly("b");
    }

    @Test
    void discardsAPartialList() {
        Cluster cluster = clusterWith(nodeListPage("a", "next"), errorResponse(503));

        assertThatThrownBy(() -> cluster.listAll(AuditedResource.NODES))
                .isInstanceOf(Cluster.ListFailedException.class);
    }

    @Test
    void toleratesNotFoundOnlyForOptionalResources() {
        Cluster cluster = clusterWith(errorResponse(404), errorResponse(404));

        assertThat(cluster.isServed(AuditedResource.BACKUPS)).isFalse();
        assertThatThrownBy(() -> cluster.listAll(AuditedResource.NODES))
                .isInstanceOf(Cluster.ListFailedException.class);
    }

    @Test
    void abortsAuditOnUnauthorizedResponse() {
        Cluster cluster = clusterWith(errorResponse(401));

        assertThatThrownBy(() -> cluster.listAll(AuditedResource.NODES))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("credentials");
    }

    private Cluster clusterWith(RawApiClient.ApiResponse... responses) {
        Deque<RawApiClient.ApiResponse> left = new ArrayDeque<>(List.of(responses));
        left.addFirst(new RawApiClient.ApiResponse(200, Json.object().put("gitVersion", "v1.36.0")));
        return new Cluster(
                path -> {
                    requests.add(path);
                    return left.removeFirst();
                },
                Set.of(),
                Instant.EPOCH);
    }

    private static RawApiClient.ApiResponse nodeListPage(String name, String next) {
        ObjectNode list = Json.object();
        list.putObject("metadata").put("continue", next);
        list.putArray("items").addObject().putObject("metadata").put("name", name);
        return new RawApiClient.ApiResponse(200, list);
    }

    private static RawApiClient.ApiResponse errorResponse(int code) {
        return new RawApiClient.ApiResponse(code, Json.object());
    }
}
