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
    void whiteSpaceIsPutBackBeforeAWordAndAtTheEnd() {
        assertThat(overrides.corrected("a.B", "One  two. Three.")).isEqualTo("One  two.\n\nThree.\n");
    }

    @Test
    void aTextMayBeAnother() {
        assertThat(overrides.corrected("a.C", "A text.")).isEqualTo("Another text.");
    }

    @Test
    void whatIsNotNamedStaysAndWhatChangesNothingIsUnused() {
        assertThat(overrides.corrected("a.D", "A text.")).isEqualTo("A text.");
        assertThat(overrides.corrected("a.C", "Another text.")).isEqualTo("Another text.");
        assertThat(overrides.unused()).containsExactlyInAnyOrder("a.B", "a.C");
    }
}
