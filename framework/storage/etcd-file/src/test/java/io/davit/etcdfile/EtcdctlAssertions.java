package io.davit.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Compares what was read here with what etcdctl answered. */
final class EtcdctlAssertions {

    private EtcdctlAssertions() {}

    /** @param theirs the member {@code kvs} of what {@code etcdctl get -w json} says */
    static void assertSame(List<KeyValue> ours, JsonNode theirs) {
        assertThat(ours).hasSize(theirs.size());
        for (int i = 0; i < theirs.size(); i++) {
            KeyValue key = ours.get(i);
            JsonNode expected = theirs.get(i);
            assertThat(key.key()).isEqualTo(new String(bytes(expected, "key"), StandardCharsets.UTF_8));
            assertThat(key.value()).isEqualTo(bytes(expected, "value"));
            assertThat(key.createRevision())
                    .isEqualTo(expected.path("create_revision").longValue());
            assertThat(key.modRevision())
                    .isEqualTo(expected.path("mod_revision").longValue());
            assertThat(key.version()).isEqualTo(expected.path("version").longValue());
            assertThat(key.lease()).isEqualTo(expected.path("lease").longValue(0));
        }
    }

    private static byte[] bytes(JsonNode key, String name) {
        return Base64.getDecoder().decode(key.path(name).stringValue(""));
    }
}
