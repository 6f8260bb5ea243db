package io.davit.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ResourceRuleTest {

    private static final GroupVersionResource DEPLOYMENTS = new GroupVersionResource("apps", "v1", "deployments");
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");

    @Test
    void aPlainResourceExcludesSubresources() {
        ResourceRule rule = rule("deployments", "*");
        assertThat(covers(rule, DEPLOYMENTS, "", "a")).isTrue();
        assertThat(covers(rule, DEPLOYMENTS, "scale", "a")).isFalse();
    }

    @Test
    void aSubresourceWildcardMatchesTheResourceAndAllSubresources() {
        ResourceRule rule = rule("deployments/*", "*");
        assertThat(covers(rule, DEPLOYMENTS, "", "a")).isTrue();
        assertThat(covers(rule, DEPLOYMENTS, "scale", "a")).isTrue();
    }

    @Test
    void aResourceWildcardMatchesThatSubresourceOfAnyResource() {
        ResourceRule rule = rule("*/scale", "*");
        assertThat(covers(rule, DEPLOYMENTS, "", "a")).isFalse();
        assertThat(covers(rule, DEPLOYMENTS, "scale", "a")).isTrue();
    }

    @Test
    void matchesOperationsGroupsAndVersions() {
        ResourceRule rule = rule("deployments", "*");
        assertThat(rule.covers("DELETE", DEPLOYMENTS, "", "a")).isFalse();
        assertThat(covers(rule, new GroupVersionResource("apps", "v1beta1", "deployments"), "", "a"))
                .isFalse();
        assertThat(covers(rule, new GroupVersionResource("extensions", "v1", "deployments"), "", "a"))
                .isFalse();
    }

    @Test
    void namespacesAreClusterScoped() {
        assertThat(covers(namespaceRule("Cluster"), NAMESPACES, "", "a")).isTrue();
        assertThat(covers(namespaceRule("Namespaced"), NAMESPACES, "", "a")).isFalse();
        assertThat(covers(rule("deployments", "Namespaced"), DEPLOYMENTS, "", "a"))
                .isTrue();
        assertThat(covers(rule("deployments", "Cluster"), DEPLOYMENTS, "", "a")).isFalse();
    }

    @Test
    void matchesResourceNamesIfSpecified() {
        assertThat(rule("deployments", "*").covers("anything")).isTrue();
        ResourceRule named = ResourceRule.of(parse("{\"resourceNames\":[\"one\"]}"));
        assertThat(named.covers("one")).isTrue();
        assertThat(named.covers("two")).isFalse();
        assertThat(named.covers("")).isFalse();
    }

    private static boolean covers(
            ResourceRule rule, GroupVersionResource resource, String subresource, String namespace) {
        return rule.covers("CREATE", resource, subresource, namespace);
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
