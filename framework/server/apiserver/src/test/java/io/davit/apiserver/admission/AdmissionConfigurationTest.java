package io.davit.apiserver.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.configuration.ConfigurationException;
import io.davit.apiserver.images.ImagePolicyWebhookClient;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.apiserver.webhook.WebhookUsers;
import io.davit.pki.ClientTls;
import io.davit.registry.admission.events.EventLimit;
import io.davit.registry.admission.podsecurity.PodSecuritySettings;
import io.davit.registry.extension.PluginSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdmissionConfigurationTest {

    private static final String IMAGE_POLICY_JSON =
            "{\"imagePolicy\": {\"kubeConfigFile\": \"/k\", \"allowTTL\": 50, \"denyTTL\": -1, \"defaultAllow\": true}}";

    private static final AdmissionFiles STUB_FILES = new AdmissionFiles() {
        @Override
        public String readText(String path) {
            return IMAGE_POLICY_JSON;
        }

        @Override
        public WebhookTarget readWebhookTarget(Path kubeconfig) {
            return new WebhookTarget(URI.create("https://127.0.0.1"), ClientTls.trusting(List.of(), null), "");
        }

        @Override
        public WebhookUsers readWebhookUsers(Path kubeconfig) {
            return new WebhookUsers(Map.of(kubeconfig.toString(), new WebhookUsers.User(null, "Bearer t")));
        }
    };

    /** Examples from the Kubernetes documentation. */
    private static final String UPSTREAM_EXAMPLES_YAML = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: AdmissionConfiguration
            plugins:
            - name: PodSecurity
              configuration:
                apiVersion: pod-security.admission.config.k8s.io/v1
                kind: PodSecurityConfiguration
                defaults: {enforce: baseline, enforce-version: latest, warn: restricted}
                exemptions: {usernames: [ada], runtimeClasses: [], namespaces: [kube-system]}
            - name: PodNodeSelector
              configuration:
                podNodeSelectorPluginConfig: {clusterDefaultNodeSelector: zone=a, shop: "zone=a,disk=fast"}
            - name: PodTolerationRestriction
              configuration:
                apiVersion: podtolerationrestriction.admission.k8s.io/v1alpha1
                kind: Configuration
                default: [{key: usual, operator: Exists, tolerationSeconds: 5}]
            - name: EventRateLimit
              configuration:
                apiVersion: eventratelimit.admission.k8s.io/v1alpha1
                kind: Configuration
                limits: [{type: Namespace, qps: 50, burst: 100, cacheSize: 2000}, {type: User, qps: 10, burst: 50}]
            - name: ResourceQuota
              configuration:
                apiVersion: apiserver.config.k8s.io/v1
                kind: ResourceQuotaConfiguration
                limitedResources:
                - resource: pods
                  matchScopes: [{scopeName: PriorityClass, operator: In, values: [cluster-services]}]
            - name: ValidatingAdmissionWebhook
              configuration:
                apiVersion: apiserver.config.k8s.io/v1
                kind: WebhookAdmissionConfiguration
                kubeConfigFile: users
            - name: MutatingAdmissionWebhook
            """;

    @Test
    void readsTheUpstreamExamples() {
        AdmissionSettings settings = AdmissionConfiguration.parse(UPSTREAM_EXAMPLES_YAML, STUB_FILES);
        PluginSettings plugins = settings.plugins();
        PodSecuritySettings security = plugins.podSecurity();
        assertThat(security.usual().enforceLevel()).hasToString("baseline:latest");
        assertThat(security.usual().warnLevel()).hasToString("restricted:latest");
        assertThat(security.exemption("kube-system", "bob")).isEqualTo("namespace");
        assertThat(security.exemption("shop", "ada")).isEqualTo("user");
        assertThat(plugins.nodeSelectors().usual()).isEqualTo(Map.of("zone", "a"));
        assertThat(plugins.nodeSelectors().allowed()).isEqualTo(Map.of("shop", Map.of("zone", "a", "disk", "fast")));
        assertThat(plugins.tolerations().usual())
                .hasToString("[{\"key\":\"usual\",\"operator\":\"Exists\",\"tolerationSeconds\":5}]");
        assertThat(plugins.events())
                .containsExactly(
                        new EventLimit(EventLimit.Type.NAMESPACE, 50, 100, 2000),
                        new EventLimit(EventLimit.Type.USER, 10, 50, 4096));
        assertThat(plugins.limited().getFirst().scopes().getFirst())
                .hasToString("{\"scopeName\":\"PriorityClass\",\"operator\":\"In\",\"values\":[\"cluster-services\"]}");
        assertThat(settings.webhookUsers()).containsOnlyKeys("ValidatingAdmissionWebhook");
        assertThat(settings.images()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "enforce: baseline | enforce: basic | defaults.enforce: Invalid value: \"basic\": must be one of privileged",
                "zone=a, | zone, | podNodeSelectorPluginConfig.shop: Invalid value: \"zone,disk=fast\": must have the form a=b,c=d",
                "qps: 50 | qps: 0 | limits[0].qps: Invalid value: 0: must be positive",
                "type: User | type: Users | limits[1].type: Unsupported value: \"Users\"",
                "resource: pods | apiGroup: apps | limitedResources[0].resource: Required value",
                "name: ResourceQuota | name: PodSecurity | plugins[4].name: Duplicate value: \"PodSecurity\"",
            })
    void reportsInvalidPluginConfiguration(String from, String to, String problem) {
        assertThatThrownBy(() -> AdmissionConfiguration.parse(UPSTREAM_EXAMPLES_YAML.replace(from, to), STUB_FILES))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void readsInlineAndReferencedConfiguration() {
        assertThat(parseImagePolicy("\"configuration\": " + IMAGE_POLICY_JSON)).satisfies(settings -> {
            assertThat(settings.allowTtl()).isEqualTo(Duration.ofSeconds(50));
            assertThat(settings.denyTtl()).isZero();
            assertThat(settings.defaultAllow()).isTrue();
        });
        assertThat(parseImagePolicy("\"path\": \"policy.json\"")).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "ImagePolicyWebhook | Other | plugins[0].name: Unsupported value: \"Other\"",
                "/k | | plugins[0].configuration.imagePolicy.kubeConfigFile: Required value: must reference the webhook's kubeconfig",
                "50 | 1801 | plugins[0].configuration.imagePolicy.allowTTL: Invalid value: 1801: must be between 1 and 1800 seconds",
                "allowTTL | allow | plugins[0].configuration.imagePolicy.allow: Forbidden: unknown field",
            })
    void reportsErrorsWithFieldPath(String from, @Nullable String to, String problem) {
        assertThatThrownBy(() -> AdmissionConfiguration.parse(
                        configurationJson("\"configuration\": " + IMAGE_POLICY_JSON)
                                .replace(from, to == null ? "" : to),
                        STUB_FILES))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem);
    }

    private static ImagePolicyWebhookClient.@Nullable Settings parseImagePolicy(String pluginFields) {
        return AdmissionConfiguration.parse(configurationJson(pluginFields), STUB_FILES)
                .images();
    }

    private static String configurationJson(String pluginFields) {
        return "{\"apiVersion\": \"apiserver.config.k8s.io/v1\", \"kind\": \"AdmissionConfiguration\", \"plugins\":"
                + " [{\"name\": \"ImagePolicyWebhook\", " + pluginFields + "}]}";
    }
}
