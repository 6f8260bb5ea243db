package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.DelegatingSslContext;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * fabric8's Vert.x client, configured to negotiate HTTP/2 and fall back to HTTP/1.1.
 *
 * <p>It opens another connection only when the existing ones have reached the server's stream limit.
 */
final class Http2 extends VertxHttpClientFactory {

    /** The flow-control window of one stream. */
    private static final int STREAM_WINDOW_BYTES = 1 << 20;

    /** Larger than all stream windows together, so that a slow reader does not block other streams. */
    private static final int CONNECTION_WINDOW_BYTES = 1 << 30;

    private static final ApplicationProtocolConfig ALPN_CONFIG = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final Duration idleTimeout;

    /**
     * @param idleTimeout the idle time before a PING is sent, and the timeout for its reply
     */
    Http2(Duration idleTimeout) {
        this.idleTimeout = idleTimeout;
    }

    @Override
    protected void additionalConfig(WebClientOptions options) {
        options.setProtocolVersion(HttpVersion.HTTP_2)
                .setUseAlpn(true)
                .setTcpKeepAlive(true) // WebSockets have no heartbeat
                .setHttp2MaxPoolSize(options.getMaxPoolSize())
                .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES)
                .setSslEngineOptions(new AlpnOptions((JdkSSLEngineOptions) options.getSslEngineOptions(), idleTimeout));
        options.getInitialSettings().setInitialWindowSize(STREAM_WINDOW_BYTES);
    }

    /** TLS options that offer ALPN protocols, except on WebSocket connections. */
    private static final class AlpnOptions extends JdkSSLEngineOptions {

        private final SslContextFactory delegate;
        private final Duration idleTimeout;

        AlpnOptions(JdkSSLEngineOptions delegate, Duration idleTimeout) {
            this.delegate = delegate.sslContextFactory();
            this.idleTimeout = idleTimeout;
        }

        @Override
        public JdkSSLEngineOptions copy() {
            return this;
        }

        @Override
        public SslContextFactory sslContextFactory() {
            return new SslContextFactory() {
                @Override
                public SslContextFactory useAlpn(boolean use) {
                    return use ? () -> new HeartbeatSslContext(withAlpn(delegate.create()), idleTimeout) : delegate;
                }

                @Override
                public SslContext create() throws SSLException {
                    return delegate.create();
                }
            };
        }

        private static SslContext withAlpn(SslContext plain) {
            return new JdkSslContext(
                    ((JdkSslContext) plain).context(),
                    true,
                    null,
                    IdentityCipherSuiteFilter.INSTANCE,
                    ALPN_CONFIG,
                    ClientAuth.NONE,
                    null,
                    false);
        }
    }

    /** Gives every connection a heartbeat and the fastest cipher suite. */
    private static final class HeartbeatSslContext extends DelegatingSslContext {

        private final Duration idleTimeout;

        HeartbeatSslContext(SslContext context, Duration idleTimeout) {
            super(context);
            this.idleTimeout = idleTimeout;
        }

        @Override
        protected void initEngine(SSLEngine engine) {
            CipherSuites.preferFastest(engine);
        }

        @Override
        protected void initHandler(SslHandler handler) {
            initEngine(handler.engine());
            Heartbeat.startAfterHandshake(handler, idleTimeout);
        }
    }
}
