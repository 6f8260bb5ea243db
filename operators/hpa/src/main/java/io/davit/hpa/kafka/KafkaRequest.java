package io.davit.hpa.kafka;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.function.BiConsumer;

/**
 * Encodes a request. It uses message versions that Kafka has accepted since 1.0.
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
        SASL_HANDSHAKE(17, 1),
        SASL_AUTHENTICATE(36, 0);

        private final int key;
        private final int version;

        Api(int key, int version) {
            this.key = key;
            this.version = version;
        }
    }

    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    KafkaRequest(Api api) {
        int16(api.key).int16(api.version).int32(CORRELATION_ID).string("davit-hpa");
    }

    KafkaRequest int8(int value) {
        content.write(value);
        return this;
    }

    private KafkaRequest int16(int value) {
        return int8(value >> 8).int8(value);
    }

    KafkaRequest int32(int value) {
        return int16(value >> 16).int16(value);
    }

    KafkaRequest int64(long value) {
        return int32((int) (value >> 32)).int32((int) value);
    }

    KafkaRequest string(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        int16(bytes.length).content.writeBytes(bytes);
        return this;
    }

    KafkaRequest bytes(String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        int32(bytes.length).content.writeBytes(bytes);
        return this;
    }

    <T> KafkaRequest array(Collection<T> items, BiConsumer<KafkaRequest, T> encoder) {
        int32(items.size());
        items.forEach(item -> encoder.accept(this, item));
        return this;
    }

    /** Returns the request with its length prefix. */
    byte[] frame() {
        return ByteBuffer.allocate(Integer.BYTES + content.size())
                .putInt(content.size())
                .put(content.toByteArray())
                .array();
    }
}
