package io.davit.apiserver.server;

import io.davit.pki.Credential;
import io.davit.pki.Keyring;
import io.davit.pki.ServingKeyManager;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Builds the server's TLS context, with its serving certificate and optional client certificate authentication.
 *
 * <p>The context is built with JDK classes and then wrapped. Netty's builder would probe for BouncyCastle, which loads
 * hundreds of classes at startup.
 */
public final class ServerTls {

    /** The server name for which the server always presents the certificate of its own CA. */
    public static final String INTERNAL_NAME = "kubernetes.default.svc";

    private static final ApplicationProtocolConfig ALPN_CONFIG = new ApplicationProtocolConfig(
            Protocol.ALPN,
            SelectorFailureBehavior.NO_ADVERTISE,
            SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);

    private ServerTls() {}

    /**
     * @param publicCredential replaces the serving certificate for all names but {@link #INTERNAL_NAME}
     * @param additionalClientCas the client CAs in addition to the keyring's, such as those of proxies
     */
    public static SslContext createContext(
            Keyring keyring,
            Supplier<Credential> servingCredential,
            @Nullable Supplier<Credential> publicCredential,
            List<X509Certificate> additionalClientCas) {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    new KeyManager[] {
                        publicCredential == null
                                ? new ServingKeyManager(servingCredential)
                                : new SniKeyManager(INTERNAL_NAME, servingCredential, publicCredential)
                    },
                    new TrustManager[] {new ClientTrustManager(keyring, additionalClientCas)},
                    null);
            return new JdkSslContext(
                    tls,
                    false,
                    null,
                    SupportedCipherSuiteFilter.INSTANCE,
                    ALPN_CONFIG,
                    ClientAuth.OPTIONAL,
                    new String[] {"TLSv1.3", "TLSv1.2"},
                    false);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the serving certificate cannot be used: " + e.getMessage(), e);
        }
    }
}
