package io.davit.operator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LabelSelectorsTest {

    @Test
    void parsesMatchLabelsAndMatchExpressions() {
        LabelSelector selector = LabelSelectors.parse("app=web,tier in (front,back),!old,app!=db");

        assertThat(selector.getMatchLabels()).isEqualTo(Map.of("app", "web"));
        assertThat(LabelSelectors.format(selector)).isEqualTo("app=web,app notin (db),!old,tier in (back,front)");
    }

    @Test
    void matchesNothingWithConflictingLabelValues() {
        assertThat(LabelSelectors.matches(LabelSelectors.parse("app=web,app=db"), Map.of("app", "web")))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"=web", "app in", "a b", "app=(web)", "app=web,", "app=a/b", "size>1"})
    void rejectsAnInvalidSelector(String text) {
        assertThatThrownBy(() -> LabelSelectors.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }
}
