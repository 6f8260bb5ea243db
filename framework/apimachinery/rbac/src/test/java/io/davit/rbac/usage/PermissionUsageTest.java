package io.davit.rbac.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;

class PermissionUsageTest {

    private static HeldRule rule(String namespace, String resource, String... verbs) {
        return new HeldRule(
                new Rule(List.of(verbs), List.of(""), List.of(resource), List.of(), List.of()), namespace, resource);
    }

    private static Action action(String verb, String resource, String subresource, String namespace, String name) {
        return new Action.OnResource(verb, "", resource, subresource, namespace, name);
    }

    private static List<String> unusedPermissions(RightsInUse permissions) {
        return permissions.unused().stream()
                .map(each -> each.resource() + " " + each.verbs())
                .toList();
    }

    @Test
    void reportsUnusedVerbs() {
        RightsInUse permissions = new RightsInUse(
                List.of(rule("shop", "pods", "get", "list", "delete"), rule("", "nodes", "get", "watch")));

        assertThat(permissions.use(action("get", "pods", "", "shop", "web"))).isTrue();
        assertThat(permissions.use(action("get", "pods", "", "shop", "db"))).isTrue();
        assertThat(permissions.use(action("watch", "nodes", "", "", ""))).isTrue();

        assertThat(unusedPermissions(permissions)).containsExactly("pods [list, delete]", "nodes [get]");
    }

    @Test
    void rulesApplyOnlyInTheirNamespace() {
        RightsInUse permissions = new RightsInUse(List.of(rule("shop", "pods", "list")));

        assertThat(permissions.use(action("list", "pods", "", "stock", ""))).isFalse();
        assertThat(permissions.use(action("list", "pods", "", "", ""))).isFalse();
        assertThat(unusedPermissions(permissions)).containsExactly("pods [list]");
    }

    @Test
    void tracksSubresourcesSeparately() {
        RightsInUse permissions = new RightsInUse(List.of(rule("", "pods", "get"), rule("", "*/log", "get")));

        assertThat(permissions.use(action("get", "pods", "log", "shop", "web"))).isTrue();
        assertThat(unusedPermissions(permissions)).containsExactly("pods [get]");
    }

    @Test
    void marksResourceNamesRuleUsedOnlyForMatchingName() {
        Rule lease = new Rule(List.of("get"), List.of(""), List.of("secrets"), List.of("login"), List.of());
        RightsInUse permissions = new RightsInUse(List.of(new HeldRule(lease, "", "")));

        assertThat(permissions.use(action("get", "secrets", "", "shop", "other")))
                .isFalse();
        assertThat(permissions.use(action("get", "secrets", "", "shop", "login")))
                .isTrue();
        assertThat(permissions.unused()).isEmpty();
    }

    @Test
    void tracksNonResourceUrls() {
        Rule paths = new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/metrics", "/logs/*"));
        RightsInUse permissions = new RightsInUse(List.of(new HeldRule(paths, "", "")));

        assertThat(permissions.use(new Action.OnPath("get", "/logs/audit"))).isTrue();
        assertThat(permissions.use(new Action.OnPath("post", "/metrics"))).isFalse();
        assertThat(unusedPermissions(permissions)).containsExactly("/metrics [get]");
    }
}
