package io.davit.operator.runtime.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.junit.jupiter.api.Test;

class RecentWritesTest {

    private final RecentWrites<ConfigMap> recent = new RecentWrites<>(key -> 8);
    private final ConfigMap object = new ConfigMapBuilder()
            .withNewMetadata()
            .withName("page")
            .withUid("1")
            .withResourceVersion("7")
            .endMetadata()
            .build();

    @Test
    void keepsNothingOfAWriteWhoseResponseFollowsTheDeletion() {
        recent.isAlreadyObserved(new ObjectChange<>(object, null));
        recent.wrote(object);

        assertThat(recent.isEmpty()).isTrue();
    }

    @Test
    void recognizesAnEventThatWasHeldForTheResponse() {
        recent.beginWrite(Key.of(object));
        recent.holds(new ObjectChange<>(null, object));
        recent.wrote(object);

        assertThat(recent.endWrite(Key.of(object))).singleElement().matches(recent::isAlreadyObserved);
        assertThat(recent.isEmpty()).isTrue();
    }
}
