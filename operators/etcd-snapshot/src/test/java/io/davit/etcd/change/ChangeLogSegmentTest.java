package io.davit.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ChangeLogSegmentTest {

    /** Existing repositories hold these bytes, so they must never change. */
    private static final byte[] STORED_BYTES = HexFormat.of()
            .parseHex("080410061a230a1100000000000000055f000000000000000012026b76188080e8ef9eca9cc31820011a19"
                    + "0a1200000000000000065f00000000000000017412030a016b220d08f9ffffffffffffffff01103c");

    @Test
    void readsAndWritesTheStoredFormat() {
        KeyChange put = KeyChange.put(5, 0, ByteString.copyFromUtf8("kv"))
                .withReceivedTime(Instant.parse("2026-01-01T00:00:00Z"), true);
        KeyChange delete = KeyChange.delete(6, 1, ByteString.copyFromUtf8("k"));
        ChangeLogSegment changeLogSegment = new ChangeLogSegment(4, 6, List.of(put, delete), Map.of(-7L, 60L));

        assertThat(changeLogSegment.toBytes()).isEqualTo(STORED_BYTES);
        assertThat(ChangeLogSegment.fromBytes(STORED_BYTES)).isEqualTo(changeLogSegment);
    }
}
