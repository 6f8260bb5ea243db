package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Compares results with the output of etcdctl. */
final class EtcdctlAssertions {

    private EtcdctlAssertions() {}

    /** @param etcdctlKvs the field {@code kvs} in the output of {@code etcdctl get -w json} */
    static void assertSameKeyValues(List<KeyValue> actual, JsonNode etcdctlKvs) {
        assertThat(actual).hasSize(etcdctlKvs.size());
        for (int i = 0; i < etcdctlKvs.size(); i++) {
            KeyValue key = actual.get(i);
            JsonNode expected = etcdctlKvs.get(i);
            assertThat(key.key()).isEqualTo(new String(decodeBase64Field(expected, "key"), StandardCharsets.UTF_8));
            assertThat(key.value()).isEqualTo(decodeBase64Field(expected, "value"));
            assertThat(key.createRevision())
                    .isEqualTo(expected.path("create_revision").longValue());
            assertThat(key.modRevision())
                    .isEqualTo(expected.path("mod_revision").longValue());
            assertThat(key.version()).isEqualTo(expected.path("version").longValue());
            assertThat(key.lease()).isEqualTo(expected.path("lease").longValue(0));
        }
    }

    private static byte[] decodeBase64Field(JsonNode key, String name) {
        return Base64.getDecoder().decode(key.path(name).stringValue(""));
    }
}
