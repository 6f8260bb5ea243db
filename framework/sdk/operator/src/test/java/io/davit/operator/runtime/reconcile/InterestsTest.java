package io.davit.operator.runtime.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.watch.Change;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InterestsTest {

    private static final Key ONE = new Key("a", "one");
    private static final Key OTHER = new Key("a", "other");

    private final Interests interests = new Interests();

    private static ConfigMap map(String name, Map<String, String> labels) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("a")
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .build();
    }

    @Test
    void aChangeConcernsWhoeverNamesTheObject() {
        interests.inObject(ONE, new Key("a", "ca"));
        interests.inObject(OTHER, new Key("a", "cb"));

        assertThat(interests.concernedBy(new Change<>(null, map("ca", Map.of()))))
                .containsExactly(ONE);

        interests.inObject(ONE, new Key("a", "cb"));
        assertThat(interests.concernedBy(new Change<>(null, map("ca", Map.of()))))
                .isEmpty();
        assertThat(interests.concernedBy(new Change<>(null, map("cb", Map.of()))))
                .containsExactlyInAnyOrder(ONE, OTHER);
    }

    @Test
    void anObjectThatLosesALabelConcernsWhoeverSelectedIt() {
        interests.inLabels(ONE, Map.of("app", "web", "tier", "front"));
        interests.inLabels(OTHER, Map.of());

        ConfigMap labelled = map("x", Map.of("app", "web", "tier", "front"));

        assertThat(interests.concernedBy(new Change<>(labelled, map("x", Map.of()))))
                .containsExactlyInAnyOrder(ONE, OTHER);
        assertThat(interests.concernedBy(new Change<>(null, map("y", Map.of("app", "db")))))
                .containsExactly(OTHER);

        interests.forget(ONE);
        assertThat(interests.concernedBy(new Change<>(labelled, null))).containsExactly(OTHER);
    }
}
