package io.davit.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetadataScannerTest {

    private static final String ITEMS_JSON =
            "\"items\":[{\"data\":\"" + "x".repeat(5000) + "\",\"metadata\":{\"resourceVersion\":\"3\"}}]";
    private static final String LIST_METADATA_JSON = "\"metadata\":{\"continue\":\"abc-_1\",\"resourceVersion\":\"7\"}";

    @Test
    void findsListMetadataBeforeAndAfterItems() {
        for (String list : new String[] {
            "{" + LIST_METADATA_JSON + "," + ITEMS_JSON + "}", "{" + ITEMS_JSON + "," + LIST_METADATA_JSON + "}"
        }) {
            assertThat(MetadataScanner.continueToken(list.getBytes(UTF_8))).isEqualTo("abc-_1");
            assertThat(MetadataScanner.listResourceVersion(list.getBytes(UTF_8)))
                    .isEqualTo("7");
        }
    }

    @Test
    void returnsEmptyContinueTokenOnLastPage() {
        assertThat(MetadataScanner.continueToken(("{\"metadata\":{}," + ITEMS_JSON + "}").getBytes(UTF_8)))
                .isEmpty();
    }
}
