package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReferenceIndexTest {

    private static final Key ONE = new Key("a", "one");
    private static final Key OTHER = new Key("a", "other");

    private final ReferenceIndex referenceIndex = new ReferenceIndex();

    private static ConfigMap configMap(String name, Map<String, String> labels) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("a")
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .build();
    }

    @Test
    void aChangeAffectsResourcesThatReferenceTheObject() {
        referenceIndex.registerNames(ONE, new Key("a", "ca"));
        referenceIndex.registerNames(OTHER, new Key("a", "cb"));

        assertThat(referenceIndex.affectedBy(new ObjectChange<>(null, configMap("ca", Map.of()))))
                .containsExactly(ONE);

        referenceIndex.registerNames(ONE, new Key("a", "cb"));
        assertThat(referenceIndex.affectedBy(new ObjectChange<>(null, configMap("ca", Map.of()))))
                .isEmpty();
        assertThat(referenceIndex.affectedBy(new ObjectChange<>(null, configMap("cb", Map.of()))))
                .containsExactlyInAnyOrder(ONE, OTHER);
    }

    @Test
    void aRemovedLabelAffectsResourcesThatSelectedIt() {
        referenceIndex.registerLabels(ONE, Map.of("app", "web", "tier", "front"));
        referenceIndex.registerLabels(OTHER, Map.of());

        ConfigMap labelled = configMap("x", Map.of("app", "web", "tier", "front"));

        assertThat(referenceIndex.affectedBy(new ObjectChange<>(labelled, configMap("x", Map.of()))))
                .containsExactlyInAnyOrder(ONE, OTHER);
        assertThat(referenceIndex.affectedBy(new ObjectChange<>(null, configMap("y", Map.of("app", "db")))))
                .containsExactly(OTHER);

        referenceIndex.forget(ONE);
        assertThat(referenceIndex.affectedBy(new ObjectChange<>(labelled, null)))
                .containsExactly(OTHER);
    }
}
