package io.davit.hpa.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.cache.Key;
import io.davit.operator.client.LabelSelectors;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectorTrackerTest {

    private static final Pod WEB_POD = pod("shop", Map.of("app", "web", "tier", "front", "pod-template-hash", "1"));

    private final SelectorTracker selectorTracker = new SelectorTracker();

    private static Pod pod(String namespace, Map<String, String> labels) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withLabels(labels)
                .endMetadata()
                .build();
    }

    private void put(String autoscaler, String selector) {
        selectorTracker.put(Key.parse(autoscaler), LabelSelectors.parse(selector));
    }

    @Test
    void findsEveryAutoscalerOfAPod() {
        put("shop/one", "app=web");
        put("shop/two", "tier in (front,back),!old");
        put("shop/three", "app=web,pod-template-hash=1");
        put("shop/other", "app=db");
        put("bank/same", "app=web");

        assertThat(selectorTracker.findAutoscalers(List.of(WEB_POD)))
                .containsExactly("shop/one", "shop/three", "shop/two");
    }

    @Test
    void forgetsDeletedAutoscalers() {
        put("shop/one", "app=web");
        put("shop/one", "app=db");
        put("shop/two", "app=web");
        selectorTracker.remove(Key.parse("shop/two"));

        assertThat(selectorTracker.findAutoscalers(List.of(WEB_POD))).isEmpty();
    }
}
