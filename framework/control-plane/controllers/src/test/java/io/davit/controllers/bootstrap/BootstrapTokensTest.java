package io.davit.controllers.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.controllers.ControlPlane;
import io.davit.operator.runtime.schedule.OperatorClock;
import io.davit.test.DavitExtension;
import io.davit.test.RunningDavit;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(DavitExtension.class)
class BootstrapTokensTest {

    private final OperatorClock clock = new OperatorClock(Clock.systemUTC());
    private KubernetesClient client;
    private ControlPlane controllers;

    @BeforeEach
    void start(RunningDavit davit) {
        client = davit.client();
        controllers =
                ControlPlane.start(davit.config("admin"), List.of(new BootstrapSigner(), new TokenCleaner()), clock);
    }

    @AfterEach
    void stop() {
        controllers.close();
    }

    @Test
    void signsClusterInfoAndDeletesExpiredTokens() {
        client.resource("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: cluster-info, namespace: kube-public}
                data: {kubeconfig: content, jws-kubeconfig-stale0: stale}
                """).create();
        createToken(
                "kube-system",
                "abcdef",
                true,
                clock.now().plus(Duration.ofHours(1)).toString());
        createToken("kube-system", "nosign", false, "");
        createToken("kube-system", "broken", true, "tomorrow");
        HasMetadata elsewhere = createToken("default", "others", true, "2020-01-01T00:00:00Z");

        eventually().untilAsserted(() -> {
            assertThat(clusterInfo())
                    .isEqualTo(Map.of(
                            "kubeconfig",
                            "content",
                            "jws-kubeconfig-abcdef",
                            "eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..psz1NayrXM3IaFzKZGsb5n_mBl7MjtlsZ1xE8MRmF_4"));
            assertThat(tokenSecretNames()).containsExactly("bootstrap-token-abcdef", "bootstrap-token-nosign");
        });

        clock.advance(Duration.ofHours(2));

        eventually().untilAsserted(() -> {
            assertThat(clusterInfo()).containsOnlyKeys("kubeconfig");
            assertThat(tokenSecretNames()).containsExactly("bootstrap-token-nosign");
        });
        assertThat(client.resource(elsewhere).get()).isNotNull();
    }

    private HasMetadata createToken(String namespace, String id, boolean signing, String expiration) {
        return client.resource("""
                apiVersion: v1
                kind: Secret
                type: bootstrap.kubernetes.io/token
                metadata: {namespace: %1$s, name: bootstrap-token-%2$s}
                stringData: {token-id: %2$s, token-secret: 0123456789abcdef, usage-bootstrap-signing: "%3$s", expiration: "%4$s"}
                """.formatted(namespace, id, signing, expiration))
                .create();
    }

    private Map<String, String> clusterInfo() {
        return client.configMaps()
                .inNamespace("kube-public")
                .withName("cluster-info")
                .get()
                .getData();
    }

    private List<String> tokenSecretNames() {
        return client.secrets().inNamespace("kube-system").list().getItems().stream()
                .map(each -> each.getMetadata().getName())
                .toList();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));
    }
}
