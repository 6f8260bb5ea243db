package io.davit.operator.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SelectorKeysTest {

    private static final Map<String, String> LABELS = Map.of("app", "web", "tier", "front");

    @Test
    void labelsShareIndexKeyWithMatchingSelector() {
        assertThat(SelectorKeys.ofLabels("shop", LABELS))
                .contains(
                        SelectorKeys.ofSelector("shop", Map.of("app", "web")),
                        SelectorKeys.ofSelector("shop", LABELS),
                        SelectorKeys.ofSelector("shop", Map.of()),
                        SelectorKeys.ofSelector("shop", null));
    }

    @Test
    void labelsShareNoIndexKeyWithNonMatchingSelector() {
        assertThat(SelectorKeys.ofLabels("shop", LABELS))
                .doesNotContain(
                        SelectorKeys.ofSelector("shop", Map.of("app", "api")),
                        SelectorKeys.ofSelector("other", LABELS),
                        SelectorKeys.ofSelector("other", null));
        assertThat(SelectorKeys.ofLabels("shop", null)).containsExactly(SelectorKeys.ofSelector("shop", null));
    }
}
