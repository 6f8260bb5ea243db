package io.davit.controllers.workloads.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompletionIndexesTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "1,3-5,7,8", "0-99,101,103-105"})
    void roundTripsParseAndFormat(String text) {
        assertThat(CompletionIndexes.format(CompletionIndexes.parse(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1-2|1,2", "1,2,3|1-3", "5,4,3|3-5"})
    void formatsThreeConsecutiveIndexesAsARange(String text, String written) {
        assertThat(CompletionIndexes.format(CompletionIndexes.parse(text))).isEqualTo(written);
    }
}
