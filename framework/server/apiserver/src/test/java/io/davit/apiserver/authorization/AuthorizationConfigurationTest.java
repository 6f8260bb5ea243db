package io.davit.apiserver.authorization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.pki.ClientTls;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorizationConfigurationTest {

    private static final String WEBHOOK_AUTHORIZER_JSON = """
            {"type": "Webhook", "name": "w", "webhook": {"timeout": "3s", "subjectAccessReviewVersion": "v1", "failurePolicy": "Deny",
             "matchConditionSubjectAccessReviewVersion": "v1", "matchConditions": [{"expression": "request.user != 'x'"}],
             "connectionInfo": {"type": "KubeConfigFile", "kubeConfigFile": "/w"}, "cacheUnauthorizedRequests": false}}""";

    @Test
    void parsesAuthorizersInOrder() {
        List<AuthorizerConfig> all = parse("{\"type\": \"RBAC\", \"name\": \"roles\"}," + WEBHOOK_AUTHORIZER_JSON);

        assertThat(all).extracting(AuthorizerConfig::type).containsExactly(AuthorizerType.RBAC, AuthorizerType.WEBHOOK);
        assertThat(all.getLast().webhook()).satisfies(webhook -> {
            assertThat(webhook.authorizedTtl()).isEqualTo(Duration.ofMinutes(5));
            assertThat(webhook.unauthorizedTtl()).isZero();
            assertThat(webhook.denyOnFailure()).isTrue();
            assertThat(webhook.matchConditions()).hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | '' | authorizers: Required value: at least one authorization mode must be defined",
                "Webhook | Magic | authorizers[0].type: Unsupported value: \"Magic\": supported values: \"AlwaysAllow\", \"AlwaysDeny\", \"Node\", \"RBAC\", \"Webhook\"",
                "\"Webhook\" | \"RBAC\" | authorizers[0].webhook: Invalid value: may only be specified when type=Webhook",
                "\"name\": \"w\" | \"name\": \"W_\" | authorizers[0].name: Invalid value: \"W_\": authorizer name is invalid: a lowercase RFC 1123",
                "3s | 31s | authorizers[0].webhook.timeout: Invalid value: \"31s\": must be > 0s and <= 30s",
                "3s | soon | authorizers[0].webhook.timeout: Invalid value: \"soon\": time: invalid duration \"soon\"",
                "\"v1\", \"fail | \"v2\", \"fail | authorizers[0].webhook.subjectAccessReviewVersion: Unsupported value: \"v2\"",
                "Deny | Ignore | authorizers[0].webhook.failurePolicy: Unsupported value: \"Ignore\": supported values: \"NoOpinion\", \"Deny\"",
                "/w | w | authorizers[0].webhook.connectionInfo.kubeConfigFile: Invalid value: \"w\": must be an absolute path",
                "/w | /gone | authorizers[0].webhook.connectionInfo.kubeConfigFile: Invalid value: \"/gone\": there is no such file",
                "/w | /plain | the authorization webhook's URL must begin with https",
                "KubeConfigFile\" | InClusterConfig\" | authorizers[0].webhook.connectionInfo.type: Unsupported value: \"InClusterConfig\"",
                "request.user != 'x' | request.user | authorizers[0].webhook.matchConditions[0].expression: Invalid value: \"request.user\": must evaluate to bool but got string",
                "request.user | request.usr | authorizers[0].webhook.matchConditions[0].expression: Invalid value: \"request.usr != 'x'\": compilation failed",
                "\"cache | \"crash | authorizers[0].webhook.crashUnauthorizedRequests: Forbidden: unknown field",
            },
            quoteCharacter = '~')
    void reportsErrorsWithFieldPath(String from, String to, String problem) {
        String entry = from.equals("''") ? "" : WEBHOOK_AUTHORIZER_JSON.replace(from, to);

        assertThatThrownBy(() -> parse(entry))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem);
    }

    private static List<AuthorizerConfig> parse(String entries) {
        return AuthorizationConfiguration.parse(
                "{\"apiVersion\": \"apiserver.config.k8s.io/v1\", \"kind\": \"AuthorizationConfiguration\", \"authorizers\": ["
                        + entries + "]}",
                AuthorizationConfigurationTest::loadWebhookTarget);
    }

    private static WebhookTarget loadWebhookTarget(Path file) {
        if (file.equals(Path.of("/gone"))) {
            throw new IllegalStateException("there is no such file");
        }
        String scheme = file.equals(Path.of("/plain")) ? "http" : "https";
        return new WebhookTarget(URI.create(scheme + "://127.0.0.1:1"), ClientTls.trusting(List.of(), null), "");
    }
}
