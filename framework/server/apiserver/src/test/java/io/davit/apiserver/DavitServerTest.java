package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class DavitServerTest {

    private static TestApiServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestApiServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void storesAndReadsAnObject() throws Exception {
        String body =
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"},\"data\":{\"k\":\"v\"}}";
        HttpResponse<String> created =
                server.send("POST", "/api/v1/namespaces/default/configmaps", body, TestApiServer.ADMIN_TOKEN);
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        HttpResponse<String> read =
                server.send("GET", "/api/v1/namespaces/default/configmaps/a", "", TestApiServer.ADMIN_TOKEN);
        assertThat(read.body()).isEqualTo(created.body());
        HttpResponse<String> listed = server.send("GET", "/api/v1/configmaps", "", TestApiServer.ADMIN_TOKEN);
        assertThat(listed.body()).startsWith("{\"kind\":\"ConfigMapList\"").contains("\"k\":\"v\"");
    }

    @Test
    void rejectsUnauthorizedUsers() throws Exception {
        assertThat(server.send("GET", "/api/v1/configmaps", "", TestApiServer.ALICE_TOKEN)
                        .statusCode())
                .isEqualTo(403);
        assertThat(server.send("GET", "/api/v1/configmaps", "", "").statusCode())
                .isEqualTo(403);
        assertThat(server.send("GET", "/api/v1/configmaps", "", "nobody-knows-it")
                        .statusCode())
                .isEqualTo(401);
        assertThat(server.send("GET", "/readyz", "", "").statusCode()).isEqualTo(200);
    }

    @Test
    void allowsAdministratorToImpersonate() throws Exception {
        HttpRequest request = server.newRequest("/api/v1/configmaps", TestApiServer.ADMIN_TOKEN)
                .header("Impersonate-User", "bob")
                .build();
        HttpResponse<String> rejected = server.send(request);
        assertThat(rejected.statusCode()).isEqualTo(403);
        assertThat(rejected.body()).contains("User \\\"bob\\\" cannot list resource \\\"configmaps\\\"");
    }

    @Test
    void appliesRoleBindingChangesImmediately() throws Exception {
        String pods = "/api/v1/namespaces/default/pods";
        String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
        assertThat(server.send("GET", pods, "", TestApiServer.ALICE_TOKEN).statusCode())
                .isEqualTo(403);

        server.send("POST", rbac + "roles", """
                {"metadata":{"name":"pod-reader"},"rules":[{"apiGroups":[""],"resources":["pods"],"verbs":["get","list"]}]}""", TestApiServer.ADMIN_TOKEN);
        server.send("POST", rbac + "rolebindings", """
                {"metadata":{"name":"read-pods"},"roleRef":{"kind":"Role","name":"pod-reader"},
                 "subjects":[{"kind":"User","name":"alice"}]}""", TestApiServer.ADMIN_TOKEN);

        assertThat(server.send("GET", pods, "", TestApiServer.ALICE_TOKEN).statusCode())
                .isEqualTo(200);
        assertThat(server.send("GET", "/api/v1/pods", "", TestApiServer.ALICE_TOKEN)
                        .statusCode())
                .isEqualTo(403);
        assertThat(server.send("DELETE", pods, "", TestApiServer.ALICE_TOKEN).statusCode())
                .isEqualTo(403);
        server.send("DELETE", rbac + "rolebindings/read-pods", "", TestApiServer.ADMIN_TOKEN);
        assertThat(server.send("GET", pods, "", TestApiServer.ALICE_TOKEN).statusCode())
                .isEqualTo(403);
    }
}
