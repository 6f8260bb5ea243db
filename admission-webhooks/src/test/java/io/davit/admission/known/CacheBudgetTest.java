package io.davit.admission.known;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.GroupVersionKind;
import io.davit.model.json.Json;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class CacheBudgetTest {

    private static final GroupVersionKind KIND = new GroupVersionKind("", "v1", "ConfigMap");

    private final KnownObjects knownObjects = new KnownObjects();
    private final CacheBudget budget = new CacheBudget(knownObjects, 100_000);

    @Test
    void evictsOnlyTheLargestNamespace() {
        budget.put(configMap("tenant", "a", "1", 90_000));
        budget.put(configMap("platform", "a", "2", 20_000));

        assertThat(budget.estimatedBytes()).isBetween(20_000L, 25_000L);
        assertThat(knownObjects.all(KIND)).containsExactly(configMap("platform", "a", "2", 20_000));
        assertThat(knownObjects.unavailable(new RequiredObjects(KIND, "platform")))
                .isEmpty();
        assertThat(knownObjects.unavailable(new RequiredObjects(KIND, "tenant")))
                .isPresent();
        assertThat(knownObjects.unavailable(new RequiredObjects(KIND, "")))
                .contains("the ConfigMap objects exceed the memory budget of the policy cache");
    }

    @Test
    void reloadsEvictedNamespaceOnceItFitsBudget() {
        ObjectNode small = configMap("tenant", "small", "2", 10);
        ObjectNode large = configMap("tenant", "large", "3", 200_000);
        budget.put(small);
        budget.put(large);
        budget.reloadEvicted((_, action) -> List.of(small, large).forEach(action));
        assertThat(knownObjects.all(KIND)).isEmpty();

        budget.remove(large);
        budget.reloadEvicted((_, action) ->
                List.of(configMap("tenant", "small", "1", 5), large).forEach(action));
        assertThat(knownObjects.evicted()).containsExactly(new RequiredObjects(KIND, "tenant"));

        budget.reloadEvicted((_, action) -> action.accept(small));
        assertThat(knownObjects.evicted()).isEmpty();
        assertThat(knownObjects.all(KIND)).containsExactly(small);

        budget.remove(small);
        assertThat(budget.estimatedBytes()).isZero();
    }

    @Test
    void stopsTrackingKindWithTooManyObjects() {
        IntStream.range(0, 200).forEach(i -> budget.put(configMap("tenant", "a" + i, "1", 0)));
        budget.markSynced(KIND);

        assertThat(budget.estimatedBytes()).isZero();
        assertThat(budget.untrackedKinds()).containsExactly(KIND);
        assertThat(knownObjects.evicted()).containsExactly(new RequiredObjects(KIND, ""));
    }

    private static ObjectNode configMap(String namespace, String name, String version, int bytes) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata")
                .put("namespace", namespace)
                .put("name", name)
                .put("resourceVersion", version);
        object.putObject("data").put("value", "x".repeat(bytes));
        return object;
    }
}
