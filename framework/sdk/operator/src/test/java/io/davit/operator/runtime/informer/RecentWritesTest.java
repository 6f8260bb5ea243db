package io.davit.operator.runtime.informer;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.cache.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import org.junit.jupiter.api.Test;

class RecentWritesTest {

    private final RecentWrites<ConfigMap> recentWrites = new RecentWrites<>(key -> 8);
    private final ConfigMap object = new ConfigMapBuilder()
            .withNewMetadata()
            .withName("page")
            .withUid("1")
            .withResourceVersion("7")
            .endMetadata()
            .build();

    @Test
    void dropsAWriteResponseThatArrivesAfterTheDeletion() {
        recentWrites.isAlreadyObserved(new ObjectChange<>(object, null));
        recentWrites.recordWrite(object);

        assertThat(recentWrites.isEmpty()).isTrue();
    }

    @Test
    void suppressesWatchEventForOwnInFlightWrite() {
        recentWrites.beginWrite(Key.of(object));
        recentWrites.deferIfWriteInFlight(new ObjectChange<>(null, object));
        recentWrites.recordWrite(object);

        assertThat(recentWrites.endWrite(Key.of(object))).singleElement().matches(recentWrites::isAlreadyObserved);
        assertThat(recentWrites.isEmpty()).isTrue();
    }
}
