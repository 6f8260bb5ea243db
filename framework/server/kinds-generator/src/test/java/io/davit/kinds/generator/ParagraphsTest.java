package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParagraphsTest {

    @Test
    void keepsIdenticalText() {
        assertThat(Paragraphs.restore("One two.  Three.", "One two.  Three.")).contains("One two.  Three.");
    }

    @Test
    void restoresParagraphBreaksFromWiderGaps() {
        assertThat(Paragraphs.restore("One.  Two.", "One. Two.")).contains("One.\n\nTwo.");
    }

    @Test
    void keepsLineBreaksOfIndentedLines() {
        assertThat(Paragraphs.restore("Such as:   - a   - b", "Such as:\n  - a\n  - b"))
                .contains("Such as:\n  - a\n  - b");
    }

    @Test
    void returnsEmptyWhenCommentsDiffer() {
        assertThat(Paragraphs.restore("One two", "One three")).isEmpty();
        assertThat(Paragraphs.restore("One", "One two")).isEmpty();
    }
}
