package io.davit.apiserver.webhook;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/**
 * An HTTP/1.1 connection over TLS, opened by its first request. It has no timeouts: another thread aborts a blocked
 * call by closing it.
 */
final class HttpsConnection implements AutoCloseable {

    /** A request that fits in one TLS record is sent as one, so that the server wakes only once. */
    private static final int TLS_RECORD_SIZE = 16 * 1024;

    private static final Http1Config HTTP_CONFIG = Http1Config.custom()
            .setBufferSize(TLS_RECORD_SIZE)
            .setChunkSizeHint(TLS_RECORD_SIZE)
            .setMaxLineLength(TLS_RECORD_SIZE)
            .setMaxHeaderCount(200)
            .build();

    private static final HttpRequestExecutor REQUEST_EXECUTOR = new HttpRequestExecutor();

    /**
     * The destination of a connection.
     *
     * @param host the name or address that the server's certificate must match
     */
    record Route(InetSocketAddress address, String host, SSLContext sslContext) {}

    private final Route route;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final CompletableFuture<InetSocketAddress> resolvedAddress = new CompletableFuture<>();
    private final DefaultBHttpClientConnection httpConnection = new DefaultBHttpClientConnection(HTTP_CONFIG);
    private boolean responseReceived;
    private boolean reusable;

    HttpsConnection(Route route) {
        this.route = route;
    }

    Route route() {
        return route;
    }

    WebhookHttpResponse send(ClassicHttpRequest request) throws IOException {
        responseReceived = false;
        if (!socket.isConnected()) {
            open();
        }
        HttpCoreContext context = HttpCoreContext.create();
        try {
            ClassicHttpResponse response = REQUEST_EXECUTOR.execute(request, httpConnection, context);
            responseReceived = true;
            WebhookHttpResponse result = WebhookHttpResponse.read(response);
            reusable = REQUEST_EXECUTOR.keepAlive(request, response, httpConnection, context);
            return result;
        } catch (HttpException e) {
            responseReceived = true;
            throw new IOException("malformed HTTP response: " + e.getMessage(), e);
        }
    }

    /** Returns whether the server has started responding to the last request. */
    boolean hasReceivedResponse() {
        return responseReceived;
    }

    /** Returns whether the connection can be reused after the last response. */
    boolean isReusable() {
        return reusable;
    }

    private void open() throws IOException {
        socket.setTcpNoDelay(true);
        socket.connect(resolve());
        SSLSocket secured = (SSLSocket) route.sslContext()
                .getSocketFactory()
                .createSocket(socket, route.host(), route.address().getPort(), true);
        secured.setSSLParameters(ServiceTls.withServerName(secured.getSSLParameters(), route.host()));
        secured.startHandshake();
        httpConnection.bind(secured, socket);
    }

    /**
     * Resolves the host on a separate thread, because a DNS lookup cannot be interrupted and would pin a carrier
     * thread.
     */
    private InetSocketAddress resolve() throws IOException {
        InetSocketAddress address = route.address();
        if (!address.isUnresolved()) {
            return address;
        }
        try {
            return resolvedAddress
                    .completeAsync(
                            () -> new InetSocketAddress(address.getHostString(), address.getPort()),
                            Thread.ofPlatform().name("webhook-lookup").daemon()::start)
                    .get();
        } catch (CancellationException | ExecutionException e) {
            throw new SocketException("the DNS lookup of " + address.getHostString() + " was aborted", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Closes the underlying socket, and so never blocks on TLS. */
    @Override
    public void close() {
        resolvedAddress.cancel(false);
        Closer.closeQuietly(socket);
    }
}
