package io.davit.apiserver;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.davit.apiserver.webhook.WebhookTarget;
import io.davit.pki.ClientTls;
import io.davit.pki.Credential;
import io.davit.pki.HostNames;
import io.davit.pki.Keyring;
import io.davit.pki.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLParameters;

/** A TLS server on loopback, with its own CA. */
public final class TlsServer implements AutoCloseable {

    private final X509Certificate caCertificate;
    private final HttpsServer server;

    public TlsServer(HttpHandler handler) throws IOException {
        this("127.0.0.1", List.of(), handler);
    }

    /**
     * Requires a client certificate if client CAs are given.
     *
     * @param host the host name in the server's certificate
     */
    TlsServer(String host, List<X509Certificate> clientCas, HttpHandler handler) throws IOException {
        this(Keyring.inMemory(HostNames.of(List.of(host)), Clock.systemUTC()), clientCas, handler);
    }

    private TlsServer(Keyring keyring, List<X509Certificate> clientCas, HttpHandler handler) throws IOException {
        this(keyring.serving(), keyring.authority(), clientCas, handler);
    }

    TlsServer(Credential serving, X509Certificate caCertificate, List<X509Certificate> clientCas, HttpHandler handler)
            throws IOException {
        this.caCertificate = caCertificate;
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(ClientTls.trusting(clientCas, serving)) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters sslParameters = getSSLContext().getDefaultSSLParameters();
                sslParameters.setNeedClientAuth(!clientCas.isEmpty());
                parameters.setSSLParameters(sslParameters);
            }
        });
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", handler);
        server.start();
    }

    public String url() {
        return "https://127.0.0.1:" + port();
    }

    int port() {
        return server.getAddress().getPort();
    }

    public WebhookTarget webhookTarget() {
        return new WebhookTarget(URI.create(url()), ClientTls.trusting(List.of(caCertificate()), null), "");
    }

    public X509Certificate caCertificate() {
        return caCertificate;
    }

    public String caPem() {
        return Pem.certificates(List.of(caCertificate()));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
