package io.davit.operator.runtime.reconcile.related;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReferenceIndexTest {

    private static final Key RESOURCE = new Key("a", "one");
    private static final Key OTHER_RESOURCE = new Key("a", "other");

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
    void findsResourcesReferencingChangedObjectByName() {
        referenceIndex.registerNames(RESOURCE, new Key("a", "ca"));
        referenceIndex.registerNames(OTHER_RESOURCE, new Key("a", "cb"));

        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("ca", Map.of()))))
                .containsExactly(RESOURCE);

        referenceIndex.registerNames(RESOURCE, new Key("a", "cb"));
        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("ca", Map.of()))))
                .isEmpty();
        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("cb", Map.of()))))
                .containsExactlyInAnyOrder(RESOURCE, OTHER_RESOURCE);
    }

    @Test
    void findsResourcesWhoseSelectorMatchedOldLabels() {
        referenceIndex.registerLabels(RESOURCE, "a", Map.of("app", "web", "tier", "front"));
        referenceIndex.registerLabels(OTHER_RESOURCE, "a", Map.of());

        ConfigMap labelled = configMap("x", Map.of("app", "web", "tier", "front"));

        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(labelled, configMap("x", Map.of()))))
                .containsExactlyInAnyOrder(RESOURCE, OTHER_RESOURCE);
        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("y", Map.of("app", "db")))))
                .containsExactly(OTHER_RESOURCE);

        referenceIndex.unregister(RESOURCE);
        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(labelled, null)))
                .containsExactly(OTHER_RESOURCE);
    }

    @Test
    void keepsTheOtherReferrersOfAnObjectWhenOneIsUnregistered() {
        Key object = new Key("a", "ca");
        referenceIndex.registerNames(RESOURCE, object);
        referenceIndex.registerNames(OTHER_RESOURCE, new Key("a", "cb"), object);

        referenceIndex.unregister(RESOURCE);

        assertThat(referenceIndex.resourcesReferencing(object)).containsExactly(OTHER_RESOURCE);
        assertThat(referenceIndex.namesRegisteredBy(RESOURCE)).isEmpty();
        assertThat(referenceIndex.namesRegisteredBy(OTHER_RESOURCE)).containsExactly(object, new Key("a", "cb"));
    }

    @Test
    void selectionNamesNoObjectAndMatchesNewLabels() {
        referenceIndex.registerLabels(RESOURCE, "a", Map.of("app", "web"));

        assertThat(referenceIndex.namesRegisteredBy(RESOURCE)).isEmpty();
        assertThat(referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("x", Map.of("app", "web")))))
                .containsExactly(RESOURCE);
    }

    @Test
    void findsOnlyTheResourcesWhoseLabelsAllMatch() {
        referenceIndex.registerLabels(RESOURCE, "a", Map.of("instance", "one", "name", "note"));
        referenceIndex.registerLabels(OTHER_RESOURCE, "a", Map.of("instance", "other", "name", "note"));

        assertThat(affectedByLabels(Map.of("instance", "one", "name", "note", "hash", "1")))
                .containsExactly(RESOURCE);
        assertThat(affectedByLabels(Map.of("instance", "one"))).isEmpty();

        referenceIndex.unregister(RESOURCE);
        assertThat(affectedByLabels(Map.of("instance", "other", "name", "note")))
                .containsExactly(OTHER_RESOURCE);
    }

    @Test
    void findsOnlyTheSelectionsThatCoverTheNamespace() {
        referenceIndex.registerLabels(new Key("b", "one"), "b", Map.of("app", "web"));
        referenceIndex.registerLabels(new Key("b", "any"), null, Map.of("app", "web"));

        assertThat(affectedByLabels(Map.of("app", "web"))).containsExactly(new Key("b", "any"));
    }

    private Set<Key> affectedByLabels(Map<String, String> labels) {
        return referenceIndex.resourcesAffectedBy(new ObjectChange<>(null, configMap("x", labels)));
    }
}
