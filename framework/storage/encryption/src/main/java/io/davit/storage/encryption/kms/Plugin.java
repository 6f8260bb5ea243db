package io.davit.storage.encryption.kms;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The plugin at the other end of a socket.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/kms-provider/">Using a KMS provider for data encryption</a>
 */
final class Plugin implements AutoCloseable {

    static final String SERVICE = "v2.KeyManagementService";

    private static final int PLUGINS_ANNOTATIONS = 3;
    private static final int OUR_ANNOTATIONS = 4;

    private final Path socket;
    private final Duration timeout;
    private final EventLoopGroup thread;
    private final ManagedChannel channel;

    Plugin(Path socket, Duration timeout) {
        this.socket = socket;
        this.timeout = timeout;
        this.thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        this.channel = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioDomainSocketChannel.class)
                .eventLoopGroup(thread)
                .overrideAuthority("localhost")
                .usePlaintext()
                .build();
    }

    /** What guards the key that encrypts data. */
    record Guarded(String keyId, ByteString encryptedKey, Map<String, ByteString> annotations) {}

    /** The name of the plugin's present key. */
    String keyId() throws GeneralSecurityException {
        Message status = call("Status", Message.of(Map.of()), 0, 0);
        String health = status.text(2);
        if (!health.equals("ok")) {
            throw new GeneralSecurityException("the plugin at " + socket + " is not well: " + health);
        }
        return status.text(3);
    }

    Guarded encrypt(byte[] key) throws GeneralSecurityException {
        Message answer = call(
                "Encrypt", Message.of(Map.of(1, ByteString.copyFrom(key), 2, requestId())), 0, PLUGINS_ANNOTATIONS);
        return new Guarded(answer.text(2), ByteString.copyFrom(answer.bytes(1)), answer.map());
    }

    byte[] decrypt(Guarded guarded) throws GeneralSecurityException {
        Message request = new Message(
                Map.of(1, guarded.encryptedKey(), 2, requestId(), 3, ByteString.copyFromUtf8(guarded.keyId())),
                guarded.annotations());
        return call("Decrypt", request, OUR_ANNOTATIONS, 0).bytes(1);
    }

    @Override
    public void close() {
        channel.shutdown();
        var _ = thread.shutdownGracefully(0, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static ByteString requestId() {
        return ByteString.copyFromUtf8(UUID.randomUUID().toString());
    }

    private Message call(String method, Message request, int sentMap, int receivedMap) throws GeneralSecurityException {
        if (!Files.exists(socket)) {
            throw new GeneralSecurityException("no KMS plugin listens at " + socket + ": start it");
        }
        try {
            byte[] answer = ClientCalls.blockingUnaryCall(
                    channel,
                    method(method),
                    CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                    request.write(sentMap, 0));
            return Message.read(answer, receivedMap);
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            throw new GeneralSecurityException(
                    "the KMS plugin at " + socket + " answered " + status.getCode()
                            + (status.getDescription() == null ? "" : ": " + status.getDescription()),
                    e);
        } catch (IOException e) {
            throw new GeneralSecurityException("the KMS plugin at " + socket + " answered what is no protobuf", e);
        }
    }

    static MethodDescriptor<byte[], byte[]> method(String name) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .setRequestMarshaller(Bytes.AS_THEY_ARE)
                .setResponseMarshaller(Bytes.AS_THEY_ARE)
                .build();
    }

    private enum Bytes implements MethodDescriptor.Marshaller<byte[]> {
        AS_THEY_ARE;

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
