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
 * fabric8's client, which asks for HTTP/2 and takes HTTP/1.1 where the server has nothing else.
 *
 * <p>Another connection is opened only while the server allows no more streams on those that there are.
 */
final class Http2 extends VertxHttpClientFactory {

    /** What may be on its way to one reader. */
    private static final int STREAM_WINDOW = 1 << 20;

    /** More than all streams together can fill, so that a slow reader holds up nobody else. */
    private static final int CONNECTION_WINDOW = 1 << 30;

    private static final ApplicationProtocolConfig OFFER = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private final Duration silence;

    /** @param silence after which a server is asked for a sign of life, and again after which it is given up */
    Http2(Duration silence) {
        this.silence = silence;
    }

    @Override
    protected void additionalConfig(WebClientOptions options) {
        options.setProtocolVersion(HttpVersion.HTTP_2)
                .setUseAlpn(true)
                .setTcpKeepAlive(true) // WebSockets have no heartbeat
                .setHttp2MaxPoolSize(options.getMaxPoolSize())
                .setHttp2ConnectionWindowSize(CONNECTION_WINDOW)
                .setSslEngineOptions(new Offering((JdkSSLEngineOptions) options.getSslEngineOptions(), silence));
        options.getInitialSettings().setInitialWindowSize(STREAM_WINDOW);
    }

    /** The same TLS, with an offer of protocols except for WebSockets. */
    private static final class Offering extends JdkSSLEngineOptions {

        private final SslContextFactory plain;
        private final Duration silence;

        Offering(JdkSSLEngineOptions plain, Duration silence) {
            this.plain = plain.sslContextFactory();
            this.silence = silence;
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
                    return use ? () -> new Guarded(offering(plain.create()), silence) : plain;
                }

                @Override
                public SslContext create() throws SSLException {
                    return plain.create();
                }
            };
        }

        private static SslContext offering(SslContext plain) {
            return new JdkSslContext(
                    ((JdkSslContext) plain).context(),
                    true,
                    null,
                    IdentityCipherSuiteFilter.INSTANCE,
                    OFFER,
                    ClientAuth.NONE,
                    null,
                    false);
        }
    }

    /** Gives every connection a heartbeat. */
    private static final class Guarded extends DelegatingSslContext {

        private final Duration silence;

        Guarded(SslContext context, Duration silence) {
            super(context);
            this.silence = silence;
        }

        @Override
        protected void initEngine(SSLEngine engine) {
            // It is as it should be.
        }

        @Override
        protected void initHandler(SslHandler handler) {
            Heartbeat.of(handler, silence);
        }
    }
}
