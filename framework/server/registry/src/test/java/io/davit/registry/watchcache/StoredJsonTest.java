package io.davit.registry.watchcache;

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
        assertThat(StoredJson.extractMetadata(object.getBytes(UTF_8)))
                .asString(UTF_8)
                .isEqualTo(metadata);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"managedFields\":[%s]}",
                "{\"generation\":12,\"finalizers\":[\"]\"],\"managedFields\":[%s],\"name\":\"managedFields\"}",
                "{\"ownerReferences\":[{\"managedFields\":[1]}],\"name\":\"\\\"managedFields\\\":[\"}"
            })
    void clearsManagedFieldsOnlyInMetadata(String metadata) {
        String object = "{\"kind\":\"Pod\",\"metadata\":" + metadata + ",\"managedFields\":[2]}";
        byte[] json = object.formatted("{\"fieldsV1\":{\"k:[\":{}}},{}").getBytes(UTF_8);

        assertThat(StoredJson.withEmptyManagedFields(json)).asString(UTF_8).isEqualTo(object.formatted(""));
    }
}
