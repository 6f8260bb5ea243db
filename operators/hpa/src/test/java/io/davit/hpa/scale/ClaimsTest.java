package io.davit.hpa.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.operator.runtime.match.Selectors;
import io.davit.operator.runtime.watch.Key;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClaimsTest {

    private static final Pod WEB = pod("shop", Map.of("app", "web", "tier", "front", "pod-template-hash", "1"));

    private final Claims claims = new Claims();

    private static Pod pod(String namespace, Map<String, String> labels) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withLabels(labels)
                .endMetadata()
                .build();
    }

    private void put(String autoscaler, String selector) {
        claims.put(Key.parse(autoscaler), Selectors.parse(selector));
    }

    @Test
    void findsEveryAutoscalerOfAPod() {
        put("shop/one", "app=web");
        put("shop/two", "tier in (front,back),!old");
        put("shop/three", "app=web,pod-template-hash=1");
        put("shop/other", "app=db");
        put("bank/same", "app=web");

        assertThat(claims.of(List.of(WEB))).containsExactly("shop/one", "shop/three", "shop/two");
    }

    @Test
    void forgetsWhatIsNoMore() {
        put("shop/one", "app=web");
        put("shop/one", "app=db");
        put("shop/two", "app=web");
        claims.remove(Key.parse("shop/two"));

        assertThat(claims.of(List.of(WEB))).isEmpty();
    }
}
