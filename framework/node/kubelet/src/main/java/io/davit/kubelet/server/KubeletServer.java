package io.davit.kubelet.server;

import io.davit.model.internal.Loopback;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.PinnedCertificate;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The kubelet HTTPS server, shared by all nodes in this process. */
public final class KubeletServer implements AutoCloseable {

    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final EventLoopGroup eventLoops =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("nodes", true), NioIoHandler.newFactory());
    private final Channel serverChannel;
    private final String certificateFingerprint;

    private KubeletServer(KubeletApi kubeletApi, List<X509Certificate> caCertificates, InetSocketAddress address) {
        Credential selfSigned = Keyring.inMemory(HostNames.of(List.of("localhost")), Clock.systemUTC())
                .serving();
        this.certificateFingerprint = PinnedCertificate.fingerprint(selfSigned.certificate());
        SslContext tls = new JdkSslContext(
                ClientTls.trusting(caCertificates, selfSigned),
                false,
                null,
                SupportedCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                caCertificates.isEmpty() ? ClientAuth.NONE : ClientAuth.OPTIONAL,
                new String[] {"TLSv1.3", "TLSv1.2"},
                false);
        this.serverChannel = new ServerBootstrap()
                .group(eventLoops)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(
                                        tls.newHandler(channel.alloc()),
                                        new HttpServerCodec(),
                                        new HttpObjectAggregator(MAX_BODY_BYTES),
                                        new RequestDispatcher(kubeletApi));
                    }
                })
                .bind(address)
                .syncUninterruptibly()
                .channel();
    }

    /**
     * Starts the server on a free loopback port.
     *
     * @param caCertificates the client CAs; other clients authenticate with a token
     */
    public static KubeletServer start(KubeletApi kubeletApi, List<X509Certificate> caCertificates) {
        return start(kubeletApi, caCertificates, Loopback.ipv4(0));
    }

    /** Starts the server at the given address. */
    public static KubeletServer start(
            KubeletApi kubeletApi, List<X509Certificate> caCertificates, InetSocketAddress address) {
        return new KubeletServer(kubeletApi, caCertificates, address);
    }

    public int port() {
        return ((InetSocketAddress) serverChannel.localAddress()).getPort();
    }

    /** Returns the fingerprint of the serving certificate, for pinning. */
    public String fingerprint() {
        return certificateFingerprint;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the remaining threads exit while shutdown continues
    public void close() {
        serverChannel.close().syncUninterruptibly();
        eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
