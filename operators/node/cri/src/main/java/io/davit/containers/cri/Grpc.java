package io.davit.containers.cri;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A plaintext gRPC connection for unary calls. */
public final class Grpc implements AutoCloseable {

    private static final int LARGEST_RESPONSE = 16 << 20;
    private static final EventLoopGroup THREAD =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("cri", true), NioIoHandler.newFactory());

    private final ManagedChannel channel;

    Grpc(SocketAddress address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address);
        if (address instanceof UnixDomainSocketAddress) {
            builder.channelType(NioDomainSocketChannel.class).withOption(ChannelOption.SO_KEEPALIVE, null);
        } else {
            builder.channelType(NioSocketChannel.class);
        }
        this.channel = builder.eventLoopGroup(THREAD)
                .overrideAuthority("localhost")
                .maxInboundMessageSize(LARGEST_RESPONSE)
                .directExecutor()
                .usePlaintext()
                .build();
    }

    /** Whether a server's {@code grpc.health.v1.Health} service answers {@code SERVING}. */
    public static boolean isServing(InetSocketAddress address, @Nullable String service, Duration timeout) {
        try (Grpc grpc = new Grpc(address)) {
            return grpc.call("grpc.health.v1.Health/Check", new Message().text(1, service), timeout)
                            .number(1)
                    == 1;
        }
    }

    static MethodDescriptor<byte[], byte[]> unary(String method) {
        return MethodDescriptor.newBuilder(Raw.BYTES, Raw.BYTES)
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(method)
                .build();
    }

    Fields call(String method, Message request, Duration timeout) {
        try {
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return Fields.of(ByteString.copyFrom(
                    ClientCalls.blockingUnaryCall(channel, unary(method), options, request.toBytes())));
        } catch (StatusRuntimeException e) {
            CriException failure = new CriException(e);
            if (failure.isUnavailable()) {
                channel.resetConnectBackoff(); // it would grow to two minutes
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private enum Raw implements MethodDescriptor.Marshaller<byte[]> {
        BYTES;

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
