package io.davit.operator.runtime.boot;

import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;

/**
 * Generates a TLS ClientHello in memory while the application context starts. The JDK then has its security providers
 * and elliptic-curve tables ready for the first connection to the API server.
 */
final class TlsPreinitializer implements BackgroundPreinitializer {

    @Override
    public void preinitialize() throws GeneralSecurityException, SSLException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[0], null);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
    }
}
