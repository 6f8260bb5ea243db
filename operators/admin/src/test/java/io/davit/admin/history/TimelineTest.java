package io.davit.admin.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.admin.client.ClientConfig;
import io.davit.admin.client.RawApiClient;
import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.request.Query;
import io.davit.model.json.Json;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@SuppressWarnings("NullAway.Init")
class TimelineTest {

    private static final Caller JANE = Caller.of("jane");

    private static Store store;
    private static DavitServer server;
    private static RawApiClient api;

    @BeforeAll
    static void start() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        store = MemoryStore.create();
        server = DavitServer.start(DavitServerOptions.of(store, keyring));
        api = new RawApiClient(
                new ClientConfig(server.url(), List.of(keyring.authority()), false, keyring.administrator(), "", ""));
    }

    @AfterAll
    static void stop() {
        api.close();
        server.close();
        store.close();
    }

    @Test
    void reportsTheUserTheTimeAndTheFieldsOfEachChangeNewestFirst() {
        put("ConfigMap", "default", "a", "one");
        long revision = put("ConfigMap", "default", "a", "two");

        JsonNode items = changes("resource=configmaps&namespace=default&name=a", Caller.SYSTEM)
                .path("items");

        assertThat(items.findValuesAsString("verb")).containsExactly("changed", "created");
        assertThat(items.findValuesAsString("user")).containsOnly("kubernetes-admin");
        assertThat(items.at("/0/fields/0").asString()).isEqualTo(".data.key: \"one\" → \"two\"");
        assertThat(new Timeline(server.registry())
                        .revisionRange(Query.parse("at=" + revision))
                        .path("time"))
                .isEqualTo(items.at("/0/time"));
    }

    @Test
    void omitsTheValuesOfSecrets() {
        put("Secret", "default", "db", "b2xk");
        put("Secret", "default", "db", "bmV3");

        assertThat(changes("", Caller.SYSTEM).toString())
                .contains(".data.key: (secret) changed")
                .doesNotContain("b2xk", "bmV3");
    }

    @Test
    void showsOnlyWhatTheCallerMayRead() {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/kube-public/";
        apply(rbac + "roles/jane", """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "jane"}, "rules": [
                 {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["list"]},
                 {"apiGroups": [""], "resources": ["secrets"], "resourceNames": ["hers"], "verbs": ["get"]}]}""");
        apply(rbac + "rolebindings/jane", """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "jane"},
                 "roleRef": {"kind": "Role", "name": "jane"}, "subjects": [{"kind": "User", "name": "jane"}]}""");
        put("ConfigMap", "kube-public", "seen", "x");
        put("ConfigMap", "default", "elsewhere", "x");
        put("Secret", "kube-public", "hers", "eA==");
        put("Secret", "kube-public", "others", "eA==");

        assertThat(names("", JANE)).containsExactly("seen");
        assertThat(names("resource=secrets&namespace=kube-public&name=hers", JANE))
                .containsExactly("hers");
        assertThat(names("resource=secrets&namespace=kube-public&name=others", JANE))
                .isEmpty();
        assertThat(names("resource=secrets", JANE)).isEmpty();
    }

    @Test
    void pagesThroughRevisionsWhoseAuthorsItDoesNotKnow() {
        long from = store.revision();
        for (int each = 0; each < 1250; each++) {
            String namespace = each % 5 == 0 ? "paged" : "noise";
            String json = "{\"metadata\":{\"name\":\"m" + each + "\",\"namespace\":\"" + namespace + "\"}}";
            store.compareAndSet(
                    "/registry/configmaps/" + namespace + "/m" + each, 0, json.getBytes(StandardCharsets.UTF_8));
        }

        List<JsonNode> all = new ArrayList<>();
        for (long to = store.revision(); to > 0; ) {
            JsonNode page = changes("namespace=paged&from=" + from + "&to=" + to, Caller.SYSTEM);
            page.path("items").forEach(all::add);
            to = page.path("next").asLong(0);
        }

        assertThat(all).hasSize(250).doesNotHaveDuplicates().noneMatch(item -> item.has("user"));
    }

    @Test
    void rejectsAnInvalidRevision() {
        assertThatThrownBy(() -> changes("from=yesterday", JANE))
                .hasMessage("from must be a revision, not \"yesterday\"");
    }

    private static JsonNode changes(String query, Caller caller) {
        return new Timeline(server.registry()).listChanges(Query.parse(query), caller);
    }

    private static List<String> names(String query, Caller caller) {
        return changes(query, caller).findValuesAsString("name");
    }

    private static long put(String kind, String namespace, String name, String value) {
        return apply(
                "/api/v1/namespaces/%s/%s/%s"
                        .formatted(namespace, kind.equals("Secret") ? "secrets" : "configmaps", name),
                "{\"apiVersion\": \"v1\", \"kind\": \"%s\", \"metadata\": {\"name\": \"%s\"}, \"data\": {\"key\": \"%s\"}}"
                        .formatted(kind, name, value));
    }

    private static long apply(String path, String json) {
        RawApiClient.ApiResponse response = api.apply(path, (ObjectNode) Json.parse(json));
        assertThat(response.code()).as(response.message()).isLessThan(300);
        return Long.parseLong(response.body().at("/metadata/resourceVersion").asString());
    }
}
