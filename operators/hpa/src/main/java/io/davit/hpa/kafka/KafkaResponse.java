package io.davit.hpa.kafka;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes a response. No length in it can make the operator allocate more than the broker has sent. */
final class KafkaResponse {

    static final int NO_ERROR = 0;
    static final int UNKNOWN_TOPIC = 3;
    static final int TOPIC_AUTHORIZATION_FAILED = 29;

    private static final int MAX_RESPONSE_BYTES = 2 << 20;

    private final ByteBuffer content;

    private KafkaResponse(ByteBuffer content) {
        this.content = content;
    }

    static KafkaResponse read(DataInputStream input) throws IOException {
        int length = input.readInt();
        if (length < Integer.BYTES || length > MAX_RESPONSE_BYTES || input.readInt() != KafkaRequest.CORRELATION_ID) {
            throw new IOException("not a Kafka response of at most 2 MiB: check the port and kafka.tls");
        }
        byte[] content = input.readNBytes(length - Integer.BYTES);
        if (content.length < length - Integer.BYTES) {
            throw new EOFException();
        }
        return new KafkaResponse(ByteBuffer.wrap(content));
    }

    private ByteBuffer readSlice(int length) throws IOException {
        if (length < 0 || length > content.remaining()) {
            throw new IOException("the response is malformed");
        }
        ByteBuffer field = content.slice(content.position(), length);
        content.position(content.position() + length);
        return field;
    }

    void skip(int length) throws IOException {
        readSlice(length);
    }

    int readInt16() throws IOException {
        return readSlice(Short.BYTES).getShort();
    }

    int readInt32() throws IOException {
        return readSlice(Integer.BYTES).getInt();
    }

    long readInt64() throws IOException {
        return readSlice(Long.BYTES).getLong();
    }

    /** Reads a null string as an empty one. */
    String readString() throws IOException {
        return StandardCharsets.UTF_8
                .decode(readSlice(Math.max(0, readInt16())))
                .toString();
    }

    /** Reads a field of bytes that holds another message, unless it is empty. */
    Optional<KafkaResponse> readEmbedded() throws IOException {
        return Optional.of(readSlice(readInt32()))
                .filter(ByteBuffer::hasRemaining)
                .map(KafkaResponse::new);
    }

    String readBytesAsString() throws IOException {
        return StandardCharsets.UTF_8.decode(readSlice(readInt32())).toString();
    }

    /** Throws unless the error code means success. */
    static void checkErrorCode(int error, String subject) throws IOException {
        if (error != NO_ERROR) {
            throw new IOException(subject + ": " + describeError(error));
        }
    }

    static String describeError(int error) {
        return switch (error) {
            case UNKNOWN_TOPIC -> "does not exist";
            case 5, 6, 78 -> "the leader is unavailable";
            case 14, 15, 16 -> "the coordinator is unavailable";
            case TOPIC_AUTHORIZATION_FAILED, 30 -> "the user lacks the Describe permission";
            case 33, 34 -> "the listener does not offer this mechanism";
            case 58 -> "the username or password is wrong";
            default -> "Kafka error code " + error;
        };
    }
}
