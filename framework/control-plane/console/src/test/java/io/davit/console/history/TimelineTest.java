package io.davit.console.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.DavitServer;
import io.davit.apiserver.DavitServerOptions;
import io.davit.apiserver.request.Query;
import io.davit.model.json.Json;
import io.davit.pki.ClientTls;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.registry.request.Caller;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@SuppressWarnings("NullAway.Init")
class TimelineTest {

    private static final Caller JANE = Caller.of("jane");

    private static Store store;
    private static DavitServer server;
    private static HttpClient client;

    @BeforeAll
    static void start() {
        Keyring keyring = Keyring.inMemory(HostNames.ofApiServer("10.0.0.1"), Clock.systemUTC());
        store = MemoryStore.create();
        server = DavitServer.start(DavitServerOptions.of(store, keyring));
        client = HttpClient.newBuilder()
                .sslContext(ClientTls.trusting(List.of(keyring.authority()), keyring.administrator()))
                .build();
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
        store.close();
    }

    @Test
    void listsUserTimeAndChangedFieldsNewestFirst() {
        applyWithData("ConfigMap", "default", "a", "one");
        long revision = applyWithData("ConfigMap", "default", "a", "two");

        JsonNode items = listChanges("resource=configmaps&namespace=default&name=a", Caller.SYSTEM)
                .path("items");

        assertThat(items.findValuesAsString("verb")).containsExactly("changed", "created");
        assertThat(items.findValuesAsString("user")).containsOnly("kubernetes-admin");
        assertThat(items.at("/0/fields/0").asString()).isEqualTo(".data.key: \"one\" → \"two\"");
        assertThat(new Timeline(server, resource -> true)
                        .revisionRange(Query.parse("at=" + revision))
                        .path("time"))
                .isEqualTo(items.at("/0/time"));
    }

    @Test
    void omitsTheValuesOfSecrets() {
        applyWithData("Secret", "default", "db", "b2xk");
        applyWithData("Secret", "default", "db", "bmV3");

        assertThat(listChanges("", Caller.SYSTEM).toString())
                .contains(".data.key: (secret) changed")
                .doesNotContain("b2xk", "bmV3");
    }

    @Test
    void filtersChangesByCallerPermissions() {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/kube-public/";
        apply(rbac + "roles/jane", """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "Role", "metadata": {"name": "jane"}, "rules": [
                 {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["list"]},
                 {"apiGroups": [""], "resources": ["secrets"], "resourceNames": ["hers"], "verbs": ["get"]}]}""");
        apply(rbac + "rolebindings/jane", """
                {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding", "metadata": {"name": "jane"},
                 "roleRef": {"kind": "Role", "name": "jane"}, "subjects": [{"kind": "User", "name": "jane"}]}""");
        applyWithData("ConfigMap", "kube-public", "seen", "x");
        applyWithData("ConfigMap", "default", "elsewhere", "x");
        applyWithData("Secret", "kube-public", "hers", "eA==");
        applyWithData("Secret", "kube-public", "others", "eA==");

        assertThat(changedObjectNames("", JANE)).containsExactly("seen");
        assertThat(changedObjectNames("resource=secrets&namespace=kube-public&name=hers", JANE))
                .containsExactly("hers");
        assertThat(changedObjectNames("resource=secrets&namespace=kube-public&name=others", JANE))
                .isEmpty();
        assertThat(changedObjectNames("resource=secrets", JANE)).isEmpty();
    }

    @Test
    void paginatesRevisionsWithoutRecordedAuthors() {
        long from = store.revision();
        for (int each = 0; each < 1250; each++) {
            String namespace = each % 5 == 0 ? "paged" : "noise";
            String json = "{\"metadata\":{\"name\":\"m" + each + "\",\"namespace\":\"" + namespace + "\"}}";
            store.compareAndSet(
                    "/registry/configmaps/" + namespace + "/m" + each, 0, json.getBytes(StandardCharsets.UTF_8));
        }

        List<JsonNode> all = new ArrayList<>();
        for (long to = store.revision(); to > 0; ) {
            JsonNode page = listChanges("namespace=paged&from=" + from + "&to=" + to, Caller.SYSTEM);
            page.path("items").forEach(all::add);
            to = page.path("next").asLong(0);
        }

        assertThat(all).hasSize(250).doesNotHaveDuplicates().noneMatch(item -> item.has("user"));
    }

    @Test
    void countsAWriteWithoutAnAuthorAsAUsersUnlessItsManagerIsAController() {
        for (String manager : List.of("kubectl", "kube-controller-manager")) {
            String json = """
                    {"metadata": {"name": "%1$s", "namespace": "earlier", "managedFields": [{"manager": "%1$s"}]}}""".formatted(manager);
            store.compareAndSet("/registry/configmaps/earlier/" + manager, 0, json.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(changedObjectNames("namespace=earlier", Caller.SYSTEM)).hasSize(2);
        assertThat(changedObjectNames("namespace=earlier&people=true", Caller.SYSTEM))
                .containsExactly("kubectl");
    }

    @Test
    void rejectsAnInvalidRevision() {
        assertThatThrownBy(() -> listChanges("from=yesterday", JANE))
                .hasMessage("from must be a revision, not \"yesterday\"");
    }

    private static JsonNode listChanges(String query, Caller caller) {
        return new Timeline(server, resource -> true).listChanges(Query.parse(query), caller);
    }

    private static List<String> changedObjectNames(String query, Caller caller) {
        return listChanges(query, caller).findValuesAsString("name");
    }

    private static long applyWithData(String kind, String namespace, String name, String value) {
        return apply(
                "/api/v1/namespaces/%s/%s/%s"
                        .formatted(namespace, kind.equals("Secret") ? "secrets" : "configmaps", name),
                "{\"apiVersion\": \"v1\", \"kind\": \"%s\", \"metadata\": {\"name\": \"%s\"}, \"data\": {\"key\": \"%s\"}}"
                        .formatted(kind, name, value));
    }

    private static long apply(String path, String json) {
        HttpRequest request = HttpRequest.newBuilder(server.url().resolve(path + "?fieldManager=test"))
                .header("Content-Type", "application/apply-patch+yaml")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(json))
                .build();
        HttpResponse<String> response =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return Long.parseLong(
                Json.parse(response.body()).at("/metadata/resourceVersion").asString());
    }
}
