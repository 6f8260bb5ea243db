package io.davit.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ResourceRuleTest {

    private static final GroupVersionResource DEPLOYMENTS_RESOURCE =
            new GroupVersionResource("apps", "v1", "deployments");
    private static final GroupVersionResource NAMESPACES_RESOURCE = new GroupVersionResource("", "v1", "namespaces");

    @Test
    void aResourceRuleDoesNotMatchItsSubresources() {
        ResourceRule rule = rule("deployments", "*");
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "", "a")).isTrue();
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "scale", "a")).isFalse();
    }

    @Test
    void aSubresourceWildcardMatchesTheResourceAndAllSubresources() {
        ResourceRule rule = rule("deployments/*", "*");
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "", "a")).isTrue();
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "scale", "a")).isTrue();
    }

    @Test
    void aResourceWildcardMatchesThatSubresourceOfAnyResource() {
        ResourceRule rule = rule("*/scale", "*");
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "", "a")).isFalse();
        assertThat(matchesCreate(rule, DEPLOYMENTS_RESOURCE, "scale", "a")).isTrue();
    }

    @Test
    void matchesOperationsGroupsAndVersions() {
        ResourceRule rule = rule("deployments", "*");
        assertThat(rule.matches("DELETE", DEPLOYMENTS_RESOURCE, "", "a")).isFalse();
        assertThat(matchesCreate(rule, new GroupVersionResource("apps", "v1beta1", "deployments"), "", "a"))
                .isFalse();
        assertThat(matchesCreate(rule, new GroupVersionResource("extensions", "v1", "deployments"), "", "a"))
                .isFalse();
    }

    @Test
    void scopeMatchingTreatsNamespacesAsClusterScoped() {
        assertThat(matchesCreate(namespaceRule("Cluster"), NAMESPACES_RESOURCE, "", "a"))
                .isTrue();
        assertThat(matchesCreate(namespaceRule("Namespaced"), NAMESPACES_RESOURCE, "", "a"))
                .isFalse();
        assertThat(matchesCreate(rule("deployments", "Namespaced"), DEPLOYMENTS_RESOURCE, "", "a"))
                .isTrue();
        assertThat(matchesCreate(rule("deployments", "Cluster"), DEPLOYMENTS_RESOURCE, "", "a"))
                .isFalse();
    }

    @Test
    void matchesResourceNamesIfSpecified() {
        assertThat(rule("deployments", "*").matchesName("anything")).isTrue();
        ResourceRule named = ResourceRule.of(parse("{\"resourceNames\":[\"one\"]}"));
        assertThat(named.matchesName("one")).isTrue();
        assertThat(named.matchesName("two")).isFalse();
        assertThat(named.matchesName("")).isFalse();
    }

    private static boolean matchesCreate(
            ResourceRule rule, GroupVersionResource resource, String subresource, String namespace) {
        return rule.matches("CREATE", resource, subresource, namespace);
    }

    private static ResourceRule rule(String resource, String scope) {
        return ResourceRule.of(parse("""
                {"operations":["CREATE"],"apiGroups":["apps"],"apiVersions":["v1"],"resources":["%s"],"scope":"%s"}""".formatted(resource, scope)));
    }

    private static ResourceRule namespaceRule(String scope) {
        return ResourceRule.of(parse("""
                {"operations":["*"],"apiGroups":[""],"apiVersions":["*"],"resources":["*"],"scope":"%s"}""".formatted(scope)));
    }

    private static ObjectNode parse(String json) {
        return Json.parseObject(json.getBytes(StandardCharsets.UTF_8));
    }
}
