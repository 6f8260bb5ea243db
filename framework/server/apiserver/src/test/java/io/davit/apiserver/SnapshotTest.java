package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A snapshot returns all stored objects, including Secrets, in one response. */
class SnapshotTest {

    private static final String SNAPSHOT_PATH = "/davit/snapshot";

    @Test
    void requiresSystemMastersRegardlessOfRbac() throws Exception {
        try (TestApiServer server = TestApiServer.start()) {
            assertThat(createRbacObject(server, "clusterroles", """
                            {"metadata":{"name":"all-paths"},"rules":[{"nonResourceURLs":["*"],"verbs":["*"]}]}""")).isEqualTo(201);
            assertThat(createRbacObject(server, "clusterrolebindings", """
                            {"metadata":{"name":"alice"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole",\
                            "name":"all-paths"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"alice"}]}""")).isEqualTo(201);

            assertThat(server.send("GET", SNAPSHOT_PATH, "", TestApiServer.ADMIN_TOKEN)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(server.send("GET", SNAPSHOT_PATH, "", TestApiServer.ALICE_TOKEN)
                            .body())
                    .contains("only members of system:masters can");
            assertThat(server.send("GET", SNAPSHOT_PATH, "", "").statusCode()).isEqualTo(403);
        }
    }

    private static int createRbacObject(TestApiServer server, String resource, String body) throws Exception {
        return server.send("POST", "/apis/rbac.authorization.k8s.io/v1/" + resource, body, TestApiServer.ADMIN_TOKEN)
                .statusCode();
    }
}
