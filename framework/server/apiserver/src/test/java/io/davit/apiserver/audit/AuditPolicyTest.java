package io.davit.apiserver.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.apiserver.request.Query;
import io.davit.apiserver.request.RequestInfo;
import io.davit.registry.request.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditPolicyTest {

    private static final String POLICY_HEADER = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";

    private static final String POLICY_YAML = POLICY_HEADER + """
            omitStages: [RequestReceived]
            rules:
            - level: None
              users: [system:kube-proxy]
              verbs: [watch]
            - level: None
              userGroups: [system:authenticated]
              nonResourceURLs: [/api*, /version]
            - level: Request
              resources:
              - resources: [pods]
              - group: apps
                resources: ['*/scale', replicasets/*]
              - resources: [configmaps]
                resourceNames: [shared]
              omitStages: [ResponseStarted]
              omitManagedFields: true
            - level: Metadata
              namespaces: [kube-system]
            """;

    @ParameterizedTest
    @CsvSource({
        "system:kube-proxy, GET, /api/v1/services?watch=1, None",
        "jane, GET, /apis, None",
        "jane, GET, /version, None",
        "jane, GET, /version/x, None",
        "jane, GET, /api/v1/namespaces/a/pods/p, Request",
        "jane, GET, /api/v1/namespaces/a/pods/p/log, None",
        "jane, PUT, /apis/apps/v1/namespaces/a/deployments/d/scale, Request",
        "jane, PUT, /apis/apps/v1/namespaces/a/replicasets/r/status, Request",
        "jane, GET, /apis/apps/v1/namespaces/a/deployments/d, None",
        "jane, GET, /api/v1/namespaces/a/configmaps/shared, Request",
        "jane, GET, /api/v1/namespaces/a/configmaps/other, None",
        "jane, GET, /api/v1/namespaces/kube-system/configmaps/other, Metadata"
    })
    void usesLevelOfFirstMatchingRule(String user, String method, String target, String level) {
        assertThat(AuditPolicy.parse(POLICY_YAML)
                        .evaluate(Caller.of(user, "system:authenticated"), requestInfo(method, target))
                        .level())
                .hasToString(level);
    }

    @Test
    void mergesRuleAndPolicyOmitSettings() {
        RequestAuditConfig config = AuditPolicy.parse(POLICY_YAML)
                .evaluate(Caller.of("jane"), requestInfo("GET", "/api/v1/namespaces/a/pods/p"));

        assertThat(config.omitStages()).containsExactlyInAnyOrder(AuditStage.RECEIVED, AuditStage.STARTED);
        assertThat(config.omitManagedFields()).isTrue();
    }

    @Test
    void acceptsAByteOrderMarkAndCrlf() {
        assertThat(AuditPolicy.parse("\uFEFF" + POLICY_YAML.replace("\n", "\r\n"))
                        .evaluate(Caller.of("jane"), requestInfo("GET", "/api/v1/namespaces/a/pods/p"))
                        .level())
                .isEqualTo(AuditLevel.REQUEST);
    }

    @Test
    void reportsAllValidationErrorsAtOnce() {
        assertThatThrownBy(() -> AuditPolicy.parse(POLICY_HEADER + """
                        omitStages: [Received]
                        rules:
                        - level: metadata
                          user: [jane]
                        - resources:
                          - group: apps/v1
                            resourceNames: [x]
                          nonResourceURLs: [healthz, /a*b]
                          verbs: get
                        """))
                .hasMessageContainingAll(
                        "omitStages[0]: Unsupported value: \"Received\": supported values: \"RequestReceived\"",
                        "rules[0].level: Unsupported value: \"metadata\": supported values: \"None\", \"Metadata\"",
                        "rules[0].user: Forbidden: unknown field; known fields are level, namespaces",
                        "rules[1].level: Required value",
                        "rules[1].resources[0].group: Invalid value: \"apps/v1\": must be a group without a version",
                        "rules[1].resources[0].resourceNames: Invalid value: using resourceNames requires",
                        "rules[1].nonResourceURLs[0]: Invalid value: \"healthz\": non-resource URL rules must begin",
                        "rules[1].nonResourceURLs[1]: Invalid value: \"/a*b\": non-resource URL wildcards '*' must be",
                        "rules[1].nonResourceURLs: Invalid value: rules cannot apply to both",
                        "rules[1].verbs: Invalid value: must be a list");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                     | the file contains no Policy",
                "just text              | the file contains no Policy",
                "kind: Policy           | apiVersion: Unsupported value",
                "'{a: b'                | yaml: "
            })
    void rejectsAnInvalidPolicy(String text, String message) {
        assertThatThrownBy(() -> AuditPolicy.parse(text))
                .isInstanceOf(AuditException.class)
                .hasMessageContaining(message);
    }

    @Test
    void rejectsPolicyWithoutRules() {
        assertThatThrownBy(() -> AuditPolicy.parse(POLICY_HEADER)).hasMessageContaining("rules: Required value");
    }

    private static RequestInfo requestInfo(String method, String target) {
        String[] parts = target.split("\\?", 2);
        return RequestInfo.of(method, parts[0], Query.parse(parts.length > 1 ? parts[1] : ""));
    }
}
