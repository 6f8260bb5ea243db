package io.davit.app.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A KMS v2 plugin whose ciphertexts are handles to the plaintexts that it keeps in memory. */
final class FakeKmsPlugin implements AutoCloseable {

    private static final String SERVICE_NAME = "v2.KeyManagementService";
    private static final ByteString KEY_ID = ByteString.copyFromUtf8("k1");

    private final Map<ByteString, ByteString> plaintextsByHandle = new ConcurrentHashMap<>();
    private final EventLoopGroup eventLoopGroup = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Server server;

    FakeKmsPlugin(Path socket) throws IOException {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SERVICE_NAME);
        addUnaryMethod(
                service, "Status", _ -> List.of(ByteString.copyFromUtf8("v2"), ByteString.copyFromUtf8("ok"), KEY_ID));
        addUnaryMethod(service, "Encrypt", request -> {
            ByteString handle = ByteString.copyFromUtf8(UUID.randomUUID().toString());
            plaintextsByHandle.put(handle, firstField(request));
            return List.of(handle, KEY_ID);
        });
        addUnaryMethod(
                service,
                "Decrypt",
                request -> List.of(plaintextsByHandle.getOrDefault(firstField(request), ByteString.EMPTY)));
        server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(eventLoopGroup)
                .workerEventLoopGroup(eventLoopGroup)
                .addService(service.build())
                .build()
                .start();
    }

    private static ByteString firstField(UnknownFieldSet message) {
        return message.getField(1).getLengthDelimitedList().getFirst();
    }

    /** @param handler returns the fields of the response, numbered from 1 */
    private static void addUnaryMethod(
            ServerServiceDefinition.Builder service, String name, Function<UnknownFieldSet, List<ByteString>> handler) {
        service.addMethod(
                MethodDescriptor.newBuilder(new UnknownFieldSetMarshaller(), new UnknownFieldSetMarshaller())
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .setFullMethodName(SERVICE_NAME + "/" + name)
                        .build(),
                ServerCalls.asyncUnaryCall((request, responses) -> {
                    UnknownFieldSet.Builder response = UnknownFieldSet.newBuilder();
                    int number = 1;
                    for (ByteString field : handler.apply(request)) {
                        response.mergeLengthDelimitedField(number++, field);
                    }
                    responses.onNext(response.build());
                    responses.onCompleted();
                }));
    }

    private static final class UnknownFieldSetMarshaller implements MethodDescriptor.Marshaller<UnknownFieldSet> {
        @Override
        public InputStream stream(UnknownFieldSet message) {
            return message.toByteString().newInput();
        }

        @Override
        public UnknownFieldSet parse(InputStream stream) {
            try {
                return UnknownFieldSet.parseFrom(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        var _ = eventLoopGroup.shutdownGracefully();
    }
}
