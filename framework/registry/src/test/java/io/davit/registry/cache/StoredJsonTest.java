package io.davit.registry.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredJsonTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"name\":\"a\",\"labels\":{\"b\":\"c\"},\"ownerReferences\":[{\"name\":\"d\"}]}",
                "{\"annotations\":{\"}\":\"{{\",\"quote\":\"\\\"}\",\"backslash\":\"\\\\\",\"größe\":\"}\"}}"
            })
    void findsTheEndOfMetadata(String metadata) {
        String object =
                "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":" + metadata + ",\"spec\":{\"metadata\":{}}}";
        assertThat(StoredJson.metadata(object.getBytes(UTF_8))).asString(UTF_8).isEqualTo(metadata);
    }
}
