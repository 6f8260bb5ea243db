package io.davit.hpa.connection;

import io.davit.hpa.http.Endpoint;
import io.davit.pki.PkiException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection to an address that the allowlist has resolved, with or without TLS. */
public final class TcpConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TcpConnection.class);

    private final Socket tcpSocket = new Socket(Proxy.NO_PROXY);
    private Socket socket = tcpSocket;

    /** @param timeout the timeout for connecting and for each read */
    public void connect(InetAddress address, int port, Duration timeout) throws IOException {
        tcpSocket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
        tcpSocket.setSoTimeout((int) timeout.toMillis());
        tcpSocket.setTcpNoDelay(true);
    }

    /**
     * Encrypts the connection, and verifies that the server's certificate is for the host.
     *
     * @param setting the field that enables TLS, for error messages
     */
    public void startTls(String host, Endpoint.Tls tls, String setting) throws IOException {
        try {
            SSLSocket encrypted = (SSLSocket)
                    tls.createSslContext().getSocketFactory().createSocket(tcpSocket, host, tcpSocket.getPort(), true);
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            encrypted.setSSLParameters(parameters);
            encrypted.startHandshake();
            socket = encrypted;
        } catch (GeneralSecurityException | PkiException e) {
            throw new IOException("invalid ca.crt, tls.crt or tls.key: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("TLS failed (check %s and ca.crt): %s".formatted(setting, e.getMessage()), e);
        }
    }

    public Socket socket() {
        return socket;
    }

    /** Closes the transport, because a TLS shutdown could wait for the server. */
    @Override
    public void close() {
        try {
            tcpSocket.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a connection", e);
        }
    }
}
