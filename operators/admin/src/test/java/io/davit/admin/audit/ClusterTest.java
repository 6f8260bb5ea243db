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

    private final List<String> asked = new ArrayList<>();

    @Test
    void listsInPagesAndOnlyOnce() {
        Cluster cluster = answering(page("a", "x/y="), page("b", ""));

        assertThat(cluster.all(AuditedResource.NODES).map(ClusterObject::name)).containsExactly("a", "b");
        assertThat(cluster.all(AuditedResource.NODES)).hasSize(2);
        assertThat(asked)
                .containsExactly("/version", "/api/v1/nodes?limit=500", "/api/v1/nodes?limit=500&continue=x%2Fy%3D");
    }

    @Test
    void beginsAgainWhenAListExpires() {
        Cluster cluster = answering(page("a", "next"), status(410), page("b", ""));

        assertThat(cluster.all(AuditedResource.NODES).map(ClusterObject::name)).containsExactly("b");
    }

    @Test
    void halfAListIsNoList() {
        Cluster cluster = answering(page("a", "next"), status(503));

        assertThatThrownBy(() -> cluster.all(AuditedResource.NODES)).isInstanceOf(Cluster.Unreadable.class);
    }

    @Test
    void onlyOptionalResourcesMayBeMissing() {
        Cluster cluster = answering(status(404), status(404));

        assertThat(cluster.serves(AuditedResource.BACKUPS)).isFalse();
        assertThatThrownBy(() -> cluster.all(AuditedResource.NODES)).isInstanceOf(Cluster.Unreadable.class);
    }

    @Test
    void refusedCredentialsEndTheAudit() {
        Cluster cluster = answering(status(401));

        assertThatThrownBy(() -> cluster.all(AuditedResource.NODES))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("credentials");
    }

    private Cluster answering(RawApiClient.Answer... answers) {
        Deque<RawApiClient.Answer> left = new ArrayDeque<>(List.of(answers));
        left.addFirst(new RawApiClient.Answer(200, Json.object().put("gitVersion", "v1.36.0")));
        return new Cluster(
                path -> {
                    asked.add(path);
                    return left.removeFirst();
                },
                Set.of(),
                Instant.EPOCH);
    }

    private static RawApiClient.Answer page(String name, String next) {
        ObjectNode list = Json.object();
        list.putObject("metadata").put("continue", next);
        list.putArray("items").addObject().putObject("metadata").put("name", name);
        return new RawApiClient.Answer(200, list);
    }

    private static RawApiClient.Answer status(int code) {
        return new RawApiClient.Answer(code, Json.object());
    }
}
