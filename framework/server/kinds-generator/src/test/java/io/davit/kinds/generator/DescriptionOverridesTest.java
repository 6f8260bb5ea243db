package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class DescriptionOverridesTest {

    private final DescriptionOverrides overrides =
            new DescriptionOverrides(JsonMapper.shared().readTree("""
                    {"gaps": {"a.B": {"2": "\\n\\n", "3": "\\n"}}, "texts": {"a.C": "Another text."}}
                    """));

    @Test
    void restoresWhitespace() {
        assertThat(overrides.applyTo("a.B", "One  two. Three.")).isEqualTo("One  two.\n\nThree.\n");
    }

    @Test
    void replacesADescription() {
        assertThat(overrides.applyTo("a.C", "A text.")).isEqualTo("Another text.");
    }

    @Test
    void reportsOverridesThatWereNotApplied() {
        assertThat(overrides.applyTo("a.D", "A text.")).isEqualTo("A text.");
        assertThat(overrides.applyTo("a.C", "Another text.")).isEqualTo("Another text.");
        assertThat(overrides.unusedOverrides()).containsExactlyInAnyOrder("a.B", "a.C");
    }
}
