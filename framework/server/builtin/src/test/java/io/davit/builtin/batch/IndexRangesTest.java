package io.davit.builtin.batch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IndexRangesTest {

    @Test
    void countsIndexesInIntervals() {
        IndexRanges indexes = IndexRanges.parse("1,3-5,7", 10);
        assertThat(indexes.parseError()).isEmpty();
        assertThat(indexes.indexCount()).isEqualTo(5);
        assertThat(IndexRanges.parse("", 10).indexCount()).isZero();
    }

    @Test
    void findsTheFirstCommonIndex() {
        assertThat(IndexRanges.parse("1,3-5", 10).firstCommonIndex(IndexRanges.parse("4-6", 10)))
                .isEqualTo(4);
        assertThat(IndexRanges.parse("1,3-5", 10).firstCommonIndex(IndexRanges.parse("2,6", 10)))
                .isEqualTo(-1);
    }

    @Test
    void reportsMalformedRanges() {
        assertThat(parseError("x")).isEqualTo("cannot convert string to integer for index: \"x\"");
        assertThat(parseError("10")).isEqualTo("too large index: \"10\"");
        assertThat(parseError("5,3")).isEqualTo("non-increasing order, previous: 5, current: 3");
        assertThat(parseError("5-3")).isEqualTo("non-increasing order, previous: 5, current: 3");
        assertThat(parseError("1-2-3"))
                .isEqualTo(
                        "the fragment \"1-2-3\" violates the requirement that an index interval can have at most two parts"
                                + " separated by '-'");
    }

    private static String parseError(String text) {
        return IndexRanges.parse(text, 10).parseError();
    }
}
