package io.davit.operator.runtime.match;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelectorTextTest {

    @Test
    void readsLabelsAndExpressions() {
        LabelSelector selector = SelectorText.parse("app=web,tier in (front,back),!old,app!=db");

        assertThat(selector.getMatchLabels()).isEqualTo(Map.of("app", "web"));
        assertThat(SelectorText.of(selector)).isEqualTo("app=web,tier in (front,back),!old,app notin (db)");
    }

    @Test
    void twoValuesOfOneLabelMatchNothing() {
        assertThat(Selectors.match(SelectorText.parse("app=web,app=db"), Map.of("app", "web")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=web", "app in", "a b", "app=(web)"})
    void refusesWhatIsNoSelector(String text) {
        assertThatThrownBy(() -> SelectorText.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
