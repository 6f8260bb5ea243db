package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartNamesTest {

    @ParameterizedTest
    @CsvSource({
        "1.2.3, 1.2.3",
        "1.2, 1.2.0",
        "1, 1.0.0",
        "01.2, 1.2.0",
        "0.1.0-SNAPSHOT, 0.1.0-SNAPSHOT",
        "1.2.3.Final, 1.2.3-Final",
        "1.2.3.4, 1.2.3-4",
        "1.0-rc.01, 1.0.0-rc-01",
        "1.0-007, 1.0.0-r007",
        "20260101.120000, 20260101.120000.0",
        "main, 0.0.0-main",
        "'', 0.0.0"
    })
    void convertsVersionsToSemver(String given, String version) {
        assertThat(ChartNames.toSemanticVersion(given)).isEqualTo(version);
    }

    @ParameterizedTest
    @CsvSource({"web-pages, web-pages", "My Web_Pages!, my-web-pages", "äöü, operator"})
    void namesContainOnlyLettersDigitsAndDashes(String given, String name) {
        assertThat(ChartNames.toChartName(given)).isEqualTo(name);
    }
}
