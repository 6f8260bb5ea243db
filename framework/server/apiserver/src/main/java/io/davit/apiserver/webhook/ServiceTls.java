package io.davit.apiserver.webhook;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.NetUtil;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import reactor.netty.http.client.HttpClient;

/** Configures TLS to verify a server by its Service name, regardless of the address that is dialed. */
public final class ServiceTls {

    private ServiceTls() {}

    /**
     * @param host the name or address that the server's certificate must match
     */
    public static HttpClient configureTls(HttpClient client, SSLContext sslContext, String host) {
        SslContext tls = createContext(sslContext);
        return client.secure(spec -> spec.sslContext(tls).handlerConfigurator(handler -> setServerName(handler, host)));
    }

    /** Creates the TLS handler for one connection. */
    public static SslHandler createHandler(SslContext tls, ByteBufAllocator allocator, String host) {
        SslHandler handler = tls.newHandler(allocator);
        setServerName(handler, host);
        return handler;
    }

    /** Creates a client context for HTTP/1.1. */
    public static SslContext createContext(SSLContext sslContext) {
        return new JdkSslContext(
                sslContext,
                true,
                null,
                SupportedCipherSuiteFilter.INSTANCE,
                ApplicationProtocolConfig.DISABLED,
                ClientAuth.NONE,
                new String[] {"TLSv1.3", "TLSv1.2"},
                false);
    }

    private static void setServerName(SslHandler handler, String host) {
        handler.engine().setSSLParameters(withServerName(handler.engine().getSSLParameters(), host));
    }

    /** Enables SNI and host name verification for the host. */
    static SSLParameters withServerName(SSLParameters parameters, String host) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (!NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host)) {
            parameters.setServerNames(List.of(new SNIHostName(host)));
        }
        return parameters;
    }
}
