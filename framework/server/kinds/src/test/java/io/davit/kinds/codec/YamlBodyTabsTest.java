package io.davit.kinds.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import org.junit.jupiter.api.Test;

class YamlBodyTabsTest {

    @Test
    void readsTabsAsWhiteSpaceOutsideScalars() throws Exception {
        byte[] yaml = "a:\t\n  b:\tc\td\t\n  e: |\t\n    f\t\n".getBytes(UTF_8);

        assertThat(Json.text(YamlBody.read(yaml).root())).isEqualTo("{\"a\":{\"b\":\"c\\td\",\"e\":\"f\\t\\n\"}}");
    }
}
