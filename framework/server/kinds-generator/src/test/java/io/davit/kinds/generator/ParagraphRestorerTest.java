package io.davit.kinds.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParagraphRestorerTest {

    @Test
    void keepsIdenticalText() {
        assertThat(ParagraphRestorer.restore("One two.  Three.", "One two.  Three."))
                .contains("One two.  Three.");
    }

    @Test
    void restoresParagraphBreakFromDoubleSpace() {
        assertThat(ParagraphRestorer.restore("One.  Two.", "One. Two.")).contains("One.\n\nTwo.");
    }

    @Test
    void keepsLineBreaksOfIndentedLines() {
        assertThat(ParagraphRestorer.restore("Such as:   - a   - b", "Such as:\n  - a\n  - b"))
                .contains("Such as:\n  - a\n  - b");
    }

    @Test
    void returnsEmptyWhenCommentsDiffer() {
        assertThat(ParagraphRestorer.restore("One two", "One three")).isEmpty();
        assertThat(ParagraphRestorer.restore("One", "One two")).isEmpty();
    }
}
