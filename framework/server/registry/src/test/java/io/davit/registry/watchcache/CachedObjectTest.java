package io.davit.registry.watchcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.storage.Entry;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class CachedObjectTest {

    /** Earlier releases stored strings without sanitizing them. */
    @Test
    void replacesUnpairedSurrogatesInStoredJson() {
        String stored =
                "{\"apiVersion\":\"v1\",\"kind\":\"Note\",\"metadata\":{\"name\":\"n\"},\"text\":\"party \\uD83D!\"}";
        CachedObject object = CachedObject.of(new Entry("/n", stored.getBytes(StandardCharsets.UTF_8), 1, 1));

        assertThat(new String(object.json(), StandardCharsets.UTF_8)).endsWith("\"text\":\"party \uFFFD!\"}");
    }
}
