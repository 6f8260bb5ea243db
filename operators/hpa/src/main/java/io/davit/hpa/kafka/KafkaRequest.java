package io.davit.hpa.kafka;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.BiConsumer;

/**
 * Encodes a request. It uses message versions that Kafka has accepted since 1.0, except for the newer types of groups.
 *
 * @see <a href="https://kafka.apache.org/protocol">Kafka protocol guide</a>
 */
final class KafkaRequest {

    /** A connection has one request in flight and is closed after a failure, so a constant suffices. */
    static final int CORRELATION_ID = 1;

    enum Api {
        LIST_OFFSETS(2, 2),
        METADATA(3, 4),
        OFFSET_FETCH(9, 3),
        FIND_COORDINATOR(10, 1),
        DESCRIBE_GROUPS(15, 1),
        SASL_HANDSHAKE(17, 1),
        API_VERSIONS(18, 0),
        SASL_AUTHENTICATE(36, 0),
        CONSUMER_GROUP_DESCRIBE(69, 0),
        SHARE_GROUP_DESCRIBE(77, 1),
        STREAMS_GROUP_DESCRIBE(89, 0);

        private final int key;
        private final int version;

        Api(int key, int version) {
            this.key = key;
            this.version = version;
        }

        boolean isOfferedBy(int offeredKey, int minVersion, int maxVersion) {
            return key == offeredKey && version >= minVersion && version <= maxVersion;
        }
    }

    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    KafkaRequest(Api api) {
        writeInt16(api.key).writeInt16(api.version).writeInt32(CORRELATION_ID).writeString("davit-hpa");
    }

    KafkaRequest writeInt8(int value) {
        content.write(value);
        return this;
    }

    private KafkaRequest writeInt16(int value) {
        return writeInt8(value >> 8).writeInt8(value);
    }

    KafkaRequest writeInt32(int value) {
        return writeInt16(value >> 16).writeInt16(value);
    }

    KafkaRequest writeInt64(long value) {
        return writeInt32((int) (value >> 32)).writeInt32((int) value);
    }

    KafkaRequest writeString(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        writeInt16(bytes.length).content.writeBytes(bytes);
        return this;
    }

    /** Writes the length of a string or an array in a flexible version (KIP-482). */
    KafkaRequest writeCompactLength(int length) {
        int rest = length + 1;
        for (; rest > 0x7f; rest >>= 7) {
            writeInt8(rest | 0x80);
        }
        return writeInt8(rest);
    }

    KafkaRequest writeCompactString(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        writeCompactLength(bytes.length).content.writeBytes(bytes);
        return this;
    }

    KafkaRequest writeBytes(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        writeInt32(bytes.length).content.writeBytes(bytes);
        return this;
    }

    <T> KafkaRequest writeArray(Collection<T> items, BiConsumer<KafkaRequest, T> encoder) {
        writeInt32(items.size());
        items.forEach(item -> encoder.accept(this, item));
        return this;
    }

    /** Returns the request with its length prefix. */
    byte[] toFrame() {
        return ByteBuffer.allocate(Integer.BYTES + content.size())
                .putInt(content.size())
                .put(content.toByteArray())
                .array();
    }
}
