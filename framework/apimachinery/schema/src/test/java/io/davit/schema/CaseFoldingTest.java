package io.davit.schema;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Case-insensitive patterns follow the case folding of Unicode 15, as in Go. */
class CaseFoldingTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "(?i)^𞤀$ 𞤢 true",
                "(?i)^𞤢+$ 𞤀𞤢 true",
                "^𞤀$ 𞤢 false",
                "(?i)^[𞤀-𞤅]$ 𞤣 true",
                "(?i)^[^𞤀-𞤅]$ 𞤣 false",
                "(?i)^\\x{1e900}$ 𞤢 true",
                "(?i)^[\\x{1e900}-\\x{1e905}]$ 𞤣 true",
                "(?i:𞤀)𞤀 𞤢𞤀 true",
                "(?i:𞤀)𞤀 𞤢𞤢 false",
                "(a(?i)𞤀)𞤀 a𞤢𞤢 false",
                "(?i)a(?-i)𞤀 a𞤢 false",
                "(?i)^𐒰$ 𐓘 true",
                "(?i)^𐕰$ 𐖗 true",
                "(?i)^𐲀$ 𐳀 true",
                "(?i)^𑢠$ 𑣀 true",
                "(?i)^𖹀$ 𖹠 true",
                "(?i)^ß$ ẞ true",
                "(?i)^[т]$ ᲅ true",
                "(?i)^[]ß]$ ẞ true",
                "(?i)^\\p{Adlam}$ 𞤢 true",
                "(?i)^\\p{Lu}$ 𞤢 true",
                "(?i)^é$ É true"
            })
    void caseVariantsMatchEachOther(String pattern, String text, boolean found) {
        assertThat(TextPattern.problem(pattern)).isNull();
        assertThat(new TextPattern(pattern).foundIn(text)).isEqualTo(found);
    }

    @Test
    void keepsPatternsThatNeedNoCaseExpansion() {
        assertThat(CaseFolding.expandCaseVariants("(?i)^[a-z[:digit:]]\\x{41}(?P<name>é)$"))
                .isEqualTo("(?i)^[a-z[:digit:]]\\x{41}(?P<name>é)$");
        assertThat(CaseFolding.expandCaseVariants("(?i")).isEqualTo("(?i");
    }
}
