package io.davit.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageSettingsTest {

    private static ImageSettings parse(String setting) throws IOException {
        return ImageSettings.parse(
                "project=.",
                "jar=a.jar",
                "output=out",
                "image=localhost:5000/pages",
                "version=1.0",
                "push=true",
                setting);
    }

    @Test
    void defaultsToAllArchitecturesOnlyWhenPushing() throws IOException {
        assertThat(parse("platforms=").architectures()).containsExactly(Architecture.values());
        assertThat(parse("push=false").architectures()).containsExactly(Architecture.ofHost());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            image=pages             | include the registry
            image=localhost/pages:1 | omit the tag
            image=localhost/Pages   | lowercase name
            version=1.0+7           | not a valid image tag
            platforms=windows/amd64 | unsupported platform "windows/amd64"
            platforms=,             | unsupported platform ""
            """)
    void rejectsInvalidSettings(String setting, String message) {
        assertThatThrownBy(() -> parse(setting)).hasMessageContaining(message);
    }
}
