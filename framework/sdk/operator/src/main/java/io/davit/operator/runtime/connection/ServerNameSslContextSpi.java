package io.davit.operator.runtime.connection;

import java.security.SecureRandom;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Implements a kubeconfig's {@code tls-server-name}: the name that a client sends with SNI, and expects in the server's
 * certificate, instead of the URL's host.
 */
public final class ServerNameSslContextSpi extends SSLContextSpi {

    private final SSLContext delegate;
    private final String serverName;

    private ServerNameSslContextSpi(SSLContext delegate, String serverName) {
        this.delegate = delegate;
        this.serverName = serverName;
    }

    /** Returns a context whose engines expect this name. It creates no sockets. */
    public static SSLContext sslContextFor(String name, SSLContext tls) {
        return new SSLContext(new ServerNameSslContextSpi(tls, name), tls.getProvider(), tls.getProtocol()) {};
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        SSLEngine engine = delegate.createSSLEngine(serverName, port);
        boolean isAddress =
                serverName.contains(":") || serverName.chars().allMatch(c -> c == '.' || Character.isDigit(c));
        if (!isAddress) {
            // By default, the JDK sends only names that contain a dot.
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(serverName)));
            engine.setSSLParameters(parameters);
        }
        return engine;
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return engineCreateSSLEngine(serverName, -1);
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return delegate.getClientSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return delegate.getServerSessionContext();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return delegate.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return delegate.getSupportedSSLParameters();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        throw new UnsupportedOperationException("a socket would not expect the server name");
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        throw new UnsupportedOperationException("the context is for clients");
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException("the context is already initialized");
    }
}
