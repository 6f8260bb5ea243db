package io.davit.hpa.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PromQlTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '§', textBlock = """
            queue                                  ; (last_over_time(queue[60000ms]) and queue)
            sum by (pod) (a{b="}"} offset -2m) > 1e+3 ; sum by (pod) ((last_over_time(a{b="}"}[60000ms] offset -2m) and a{b="}"} offset -2m)) > 1e+3
            {__name__=~"a|b"} @ end()              ; (last_over_time({__name__=~"a|b"}[60000ms] @ end()) and {__name__=~"a|b"} @ end())
            rate(a[5m]) / ON (x) group_left job:b  ; rate(a[5m]) / ON (x) group_left (last_over_time(job:b[60000ms]) and job:b)
            """)
    void limitsTheAgeOfEachInstantSelector(String query, String limited) {
        assertThat(PromQl.withMaxAge(query, Duration.ofMinutes(1))).isEqualTo(limited);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum(rate(a{b='c'}[5m] offset 1h)) without (d) > bool Inf # queue",
                "time() - timestamp(a) or absent(b)",
                "label_replace(vector(1), \"a\", `b`, \"\", \"\")",
                "sum(",
                ""
            })
    void doesNotRewriteRangeSelectorsLiteralsOrTimestampArguments(String query) {
        assertThat(PromQl.withMaxAge(query, Duration.ofMinutes(1))).isEqualTo(query);
    }
}
