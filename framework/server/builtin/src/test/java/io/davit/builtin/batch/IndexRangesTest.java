package io.davit.builtin.batch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IndexRangesTest {

    @Test
    void countsIndexesInIntervals() {
        IndexRanges indexes = IndexRanges.parse("1,3-5,7", 10);
        assertThat(indexes.problem()).isEmpty();
        assertThat(indexes.total()).isEqualTo(5);
        assertThat(IndexRanges.parse("", 10).total()).isZero();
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
        assertThat(problem("x")).isEqualTo("cannot convert string to integer for index: \"x\"");
        assertThat(problem("10")).isEqualTo("too large index: \"10\"");
        assertThat(problem("5,3")).isEqualTo("non-increasing order, previous: 5, current: 3");
        assertThat(problem("5-3")).isEqualTo("non-increasing order, previous: 5, current: 3");
        assertThat(problem("1-2-3"))
                .isEqualTo(
                        "the fragment \"1-2-3\" violates the requirement that an index interval can have at most two parts"
                                + " separated by '-'");
    }

    private static String problem(String text) {
        return IndexRanges.parse(text, 10).problem();
    }
}
