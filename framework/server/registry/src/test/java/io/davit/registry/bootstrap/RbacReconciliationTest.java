package io.davit.registry.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionResource;
import io.davit.model.json.Json;
import io.davit.registry.Registry;
import io.davit.registry.request.ResourceTarget;
import io.davit.registry.resource.Decoded;
import io.davit.registry.resource.ServedVersion;
import io.davit.registry.write.Precondition;
import io.davit.registry.write.WriteOptions;
import io.davit.storage.Store;
import io.davit.storage.memory.MemoryStore;
import java.time.Clock;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class RbacReconciliationTest {

    private static final ObjectNode EXPECTED_ROLE = parseRole("""
            {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRole","metadata":{"name":"r","labels":{"a":"b"}},
             "rules":[{"verbs":["get","list"],"apiGroups":[""],"resources":["pods"]}]}""");

    @Test
    void addsMissingRulesAndKeepsExtraOnes() {
        ObjectNode existing = parseRole("""
                {"metadata":{"name":"r","labels":{"a":"mine"}},
                 "rules":[{"verbs":["get"],"apiGroups":[""],"resources":["pods","secrets"]}]}""");

        ObjectNode completed = RbacReconciliation.reconcile(existing, EXPECTED_ROLE);

        assertThat(completed.path("rules").size()).isEqualTo(2);
        assertThat(completed.path("rules").get(0))
                .isEqualTo(existing.path("rules").get(0));
        assertThat(completed.path("metadata").path("labels").path("a").asString())
                .isEqualTo("mine");
        assertThat(RbacReconciliation.reconcile(completed, EXPECTED_ROLE)).isEqualTo(completed);
    }

    @Test
    void skipsObjectsWithAutoupdateDisabled() {
        ObjectNode existing = parseRole("""
                {"metadata":{"name":"r","annotations":{"rbac.authorization.kubernetes.io/autoupdate":"false"}},"rules":null}""");

        assertThat(RbacReconciliation.reconcile(existing, EXPECTED_ROLE)).isEqualTo(existing);
    }

    @Test
    void restoresDefaultRulesAndSubjectsOnRestart() {
        try (Store store = MemoryStore.create()) {
            try (Registry first = Registry.open(store, Clock.systemUTC())) {
                updateObject(first, "clusterroles", "system:basic-user", role -> role.putArray("rules"));
                updateObject(first, "clusterrolebindings", "system:discovery", binding -> binding.remove("subjects"));
            }
            long before = store.revision();
            try (Registry second = Registry.open(store, Clock.systemUTC())) {
                assertThat(getObject(second, "clusterroles", "system:basic-user")
                                .path("rules")
                                .size())
                        .isEqualTo(2);
                assertThat(getObject(second, "clusterrolebindings", "system:discovery")
                                .path("subjects")
                                .path(0)
                                .path("name")
                                .asString())
                        .isEqualTo("system:authenticated");
            }
            assertThat(store.revision()).isEqualTo(before + 2);
        }
    }

    private static void updateObject(Registry registry, String resource, String name, Consumer<ObjectNode> change) {
        registry.writer()
                .update(
                        target(registry, resource, name),
                        existing -> {
                            change.accept(existing);
                            return Decoded.withoutErrors(existing);
                        },
                        Precondition.NONE,
                        false,
                        WriteOptions.system());
    }

    private static ObjectNode getObject(Registry registry, String resource, String name) {
        ResourceTarget target = target(registry, resource, name);
        return Objects.requireNonNull(target.servedVersion().storage().cache().get(target.key()))
                .tree();
    }

    private static ResourceTarget target(Registry registry, String resource, String name) {
        ServedVersion servedVersion =
                registry.catalog().find(new GroupVersionResource("rbac.authorization.k8s.io", "v1", resource));
        return ResourceTarget.of(Objects.requireNonNull(servedVersion), "", name);
    }

    private static ObjectNode parseRole(String json) {
        return (ObjectNode) Json.parse(json);
    }
}
