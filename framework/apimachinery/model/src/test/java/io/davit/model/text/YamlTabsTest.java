package io.davit.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlTabsTest {

    /** In the table, → is a tab, · a space and ¶ a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            a:→¶··b:·c→¶             ; a:·¶··b:·c·¶
            a:→b→c→#·d→e             ; a:·b→c·#·d·e
            ---→¶a:·'b→'→¶           ; ---·¶a:·'b→'·¶
            a:·"b→¶··→c"→¶           ; a:·"b→¶··→c"·¶
            a:·|→¶··→b→¶··c→d¶e:→f   ; a:·|·¶··→b→¶··c→d¶e:·f
            😀:→[a,→'😀→']→          ; 😀:·[a,·'😀→']·
            a:¶→b:→c                 ; a:¶→b:·c
            -→a                      ; -→a
            a:→¶··b:·'c              ; a:·¶··b:·'c
            """)
    void replacesOnlySeparatingTabs(String yaml, String expected) {
        assertThat(YamlTabs.toSpaces(decodeWhitespaceSymbols(yaml))).isEqualTo(decodeWhitespaceSymbols(expected));
    }

    private static String decodeWhitespaceSymbols(String symbols) {
        return symbols.replace('→', '\t').replace('·', ' ').replace('¶', '\n');
    }
}
