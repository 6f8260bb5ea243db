package io.davit.grpc;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Creates gRPC channels. A channel connects on its first call. */
public final class GrpcChannels {

    private static final int MAX_LOCAL_RESPONSE_BYTES = 16 << 20;

    private GrpcChannels() {}

    /**
     * Creates a channel to the host and port of a URL, with no limit on the size of a response.
     *
     * @param keepAlive the interval between pings
     * @param keepAliveTimeout how long a ping may go unanswered before the connection is closed
     */
    public static ManagedChannel openRemote(
            URI url, ChannelCredentials credentials, Duration keepAlive, Duration keepAliveTimeout) {
        return NettyChannelBuilder.forAddress(url.getHost(), url.getPort(), credentials)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .keepAliveTime(keepAlive.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(keepAliveTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .disableServiceConfigLookUp()
                .build();
    }

    /** Creates a plaintext channel for blocking calls to a process on this node, at a Unix domain socket or an IP address. */
    public static ManagedChannel openLocal(SocketAddress address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address);
        if (address instanceof UnixDomainSocketAddress) {
            builder.channelType(NioDomainSocketChannel.class).withOption(ChannelOption.SO_KEEPALIVE, null);
        } else {
            builder.channelType(NioSocketChannel.class);
        }
        return builder.eventLoopGroup(LocalEventLoop.GROUP)
                .overrideAuthority("localhost")
                .maxInboundMessageSize(MAX_LOCAL_RESPONSE_BYTES)
                .directExecutor()
                .usePlaintext()
                .build();
    }

    /** Initialized with the first local channel. */
    private static final class LocalEventLoop {
        static final EventLoopGroup GROUP = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("grpc-local", true), NioIoHandler.newFactory());
    }
}
