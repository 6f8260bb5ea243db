package io.davit.rbac.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.rbac.Action;
import io.davit.rbac.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;

class RightsInUseTest {

    private static HeldRule held(String namespace, String resource, String... verbs) {
        return new HeldRule(
                new Rule(List.of(verbs), List.of(""), List.of(resource), List.of(), List.of()), namespace, resource);
    }

    private static Action on(String verb, String resource, String subresource, String namespace, String name) {
        return new Action.OnResource(verb, "", resource, subresource, namespace, name);
    }

    private static List<String> unused(RightsInUse rights) {
        return rights.unused().stream()
                .map(each -> each.resource() + " " + each.verbs())
                .toList();
    }

    @Test
    void tellsWhichVerbsNobodyNeeded() {
        RightsInUse rights = new RightsInUse(
                List.of(held("shop", "pods", "get", "list", "delete"), held("", "nodes", "get", "watch")));

        assertThat(rights.use(on("get", "pods", "", "shop", "web"))).isTrue();
        assertThat(rights.use(on("get", "pods", "", "shop", "db"))).isTrue();
        assertThat(rights.use(on("watch", "nodes", "", "", ""))).isTrue();

        assertThat(unused(rights)).containsExactly("pods [list, delete]", "nodes [get]");
    }

    @Test
    void rulesHoldInTheirNamespaceOnly() {
        RightsInUse rights = new RightsInUse(List.of(held("shop", "pods", "list")));

        assertThat(rights.use(on("list", "pods", "", "stock", ""))).isFalse();
        assertThat(rights.use(on("list", "pods", "", "", ""))).isFalse();
        assertThat(unused(rights)).containsExactly("pods [list]");
    }

    @Test
    void subresourcesAreRightsOfTheirOwn() {
        RightsInUse rights = new RightsInUse(List.of(held("", "pods", "get"), held("", "*/log", "get")));

        assertThat(rights.use(on("get", "pods", "log", "shop", "web"))).isTrue();
        assertThat(unused(rights)).containsExactly("pods [get]");
    }

    @Test
    void namesCountWhereARuleHasThem() {
        Rule lease = new Rule(List.of("get"), List.of(""), List.of("secrets"), List.of("login"), List.of());
        RightsInUse rights = new RightsInUse(List.of(new HeldRule(lease, "", "")));

        assertThat(rights.use(on("get", "secrets", "", "shop", "other"))).isFalse();
        assertThat(rights.use(on("get", "secrets", "", "shop", "login"))).isTrue();
        assertThat(rights.unused()).isEmpty();
    }

    @Test
    void pathsAreRightsToo() {
        Rule paths = new Rule(List.of("get"), List.of(), List.of(), List.of(), List.of("/metrics", "/logs/*"));
        RightsInUse rights = new RightsInUse(List.of(new HeldRule(paths, "", "")));

        assertThat(rights.use(new Action.OnPath("get", "/logs/audit"))).isTrue();
        assertThat(rights.use(new Action.OnPath("post", "/metrics"))).isFalse();
        assertThat(unused(rights)).containsExactly("/metrics [get]");
    }
}
