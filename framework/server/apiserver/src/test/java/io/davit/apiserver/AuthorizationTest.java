package io.davit.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import io.davit.apiserver.authorization.Authorization;
import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The authorizer chain is a webhook, RBAC, and a failing webhook. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthorizationTest {

    private static final String AUTHORIZATION_CONFIG_YAML = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AuthorizationConfiguration
            authorizers:
            - type: Webhook
              name: office
              webhook:
                timeout: 3s
                subjectAccessReviewVersion: v1
                matchConditionSubjectAccessReviewVersion: v1
                failurePolicy: Deny
                connectionInfo: {type: KubeConfigFile, kubeConfigFile: /office}
                matchConditions:
                - expression: has(request.resourceAttributes)
                - expression: request.resourceAttributes.namespace != 'kube-public'
            - {type: Node, name: node}
            - {type: RBAC, name: rbac}
            - type: Webhook
              name: away
              webhook:
                timeout: 1s
                subjectAccessReviewVersion: v1beta1
                matchConditionSubjectAccessReviewVersion: v1
                failurePolicy: NoOpinion
                connectionInfo: {type: KubeConfigFile, kubeConfigFile: /away}
                matchConditions:
                - expression: request.?resourceAttributes.resource.orValue('') == 'secrets'
            """;

    private final List<JsonNode> receivedReviews = new CopyOnWriteArrayList<>();
    private TlsServer webhook;
    private TlsServer unavailableWebhook;
    private TestApiServer server;

    @BeforeAll
    void start() throws IOException {
        webhook = new TlsServer(this::handleAccessReview);
        unavailableWebhook = new TlsServer(exchange -> {
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        Authorization authorization = Authorization.follow(
                () -> AUTHORIZATION_CONFIG_YAML,
                file -> file.equals(Path.of("/office")) ? webhook.webhookTarget() : unavailableWebhook.webhookTarget(),
                Clock.systemUTC());
        server = TestApiServer.start(options -> options.withAuthorization(authorization));
    }

    @AfterAll
    void stop() {
        server.close();
        webhook.close();
        unavailableWebhook.close();
    }

    /** Allows Alice to list the ConfigMaps of team blue, and denies all access to objects named hidden. */
    private void handleAccessReview(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode review = Json.parse(exchange.getRequestBody().readAllBytes());
            receivedReviews.add(review);
            JsonNode resource = review.path("spec").path("resourceAttributes");
            String selected =
                    resource.path("labelSelector").path("requirements").toString();
            ObjectNode response = Json.object();
            response.putObject("status")
                    .put(
                            "allowed",
                            resource.path("resource").asString("").equals("configmaps") && selected.contains("blue"))
                    .put("denied", resource.path("name").asString("").equals("hidden"))
                    .put("reason", "as the office says");
            byte[] body = Json.bytes(response);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Test
    void allowsRequestByWebhookWithoutRbacRole() throws Exception {
        assertThat(getAsAlice("/api/v1/namespaces/default/configmaps?labelSelector=team%3Dblue"))
                .startsWith("200");
        int before = receivedReviews.size();
        assertThat(getAsAlice("/api/v1/namespaces/default/configmaps?labelSelector=team%3Dblue"))
                .startsWith("200");
        assertThat(receivedReviews).as("its answer is remembered").hasSize(before);
        assertThat(Json.text(receivedReviews.getLast())).isEqualTo(Json.text(Json.parse("""
                {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {
                  "user": "alice", "groups": ["system:authenticated"], "resourceAttributes": {
                    "namespace": "default", "verb": "list", "version": "v1", "resource": "configmaps",
                    "labelSelector": {"requirements": [{"key": "team", "operator": "In", "values": ["blue"]}]}}}}
                """)));
    }

    @Test
    void webhookDenialOverridesRbac() throws Exception {
        assertThat(getAsAlice("/api/v1/namespaces/default/configmaps/hidden"))
                .startsWith("403")
                .contains("in the namespace \\\"default\\\": as the office says");
    }

    @Test
    void matchConditionsSkipTheWebhook() throws Exception {
        int before = receivedReviews.size();
        assertThat(getAsAlice("/api/v1/namespaces/kube-public/configmaps?labelSelector=team%3Dblue"))
                .startsWith("403");
        assertThat(getAsAlice("/livez")).as("the roles allow it").startsWith("200");
        assertThat(receivedReviews).hasSize(before);
    }

    @Test
    void returns500WhenWebhookIsUnavailable() throws Exception {
        assertThat(getAsAlice("/api/v1/namespaces/kube-public/secrets"))
                .startsWith("500")
                .contains("responded with 503");
    }

    @Test
    void administratorsBypassWebhooks() throws Exception {
        int before = receivedReviews.size();
        assertThat(server.send("GET", "/api/v1/secrets", "", TestApiServer.ADMIN_TOKEN)
                        .statusCode())
                .isEqualTo(200);
        assertThat(receivedReviews).hasSize(before);
    }

    @Test
    void reportsIncompleteRulesReviewWithWebhookAuthorizer() throws Exception {
        String rules = server.send(
                        "POST",
                        "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                        "{\"spec\":{\"namespace\":\"kube-public\"}}",
                        TestApiServer.ALICE_TOKEN)
                .body();
        assertThat(rules)
                .contains("\"incomplete\":true")
                .contains("webhook authorizer does not support user rule resolution");
    }

    /** Returns the status code and the body. */
    private String getAsAlice(String path) throws Exception {
        var response = server.send("GET", path, "", TestApiServer.ALICE_TOKEN);
        return response.statusCode() + " " + response.body();
    }
}
