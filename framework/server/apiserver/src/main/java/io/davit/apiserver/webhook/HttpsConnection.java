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

/** One connection for HTTP/1.1 over TLS, opened by its first request. It has no time limits: another thread ends any wait by closing it. */
final class HttpsConnection implements AutoCloseable {

    /** A request that fits into one TLS record leaves as one, and the server wakes up once. */
    private static final int RECORD = 16 * 1024;

    private static final Http1Config HTTP = Http1Config.custom()
            .setBufferSize(RECORD)
            .setChunkSizeHint(RECORD)
            .setMaxLineLength(RECORD)
            .setMaxHeaderCount(200)
            .build();

    private static final HttpRequestExecutor EXCHANGES = new HttpRequestExecutor();

    /**
     * Where a connection leads.
     *
     * @param host the name or address that the server's certificate must be for
     */
    record Route(InetSocketAddress address, String host, SSLContext tls) {}

    private final Route route;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final CompletableFuture<InetSocketAddress> resolved = new CompletableFuture<>();
    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(HTTP);
    private boolean answered;
    private boolean reusable;

    HttpsConnection(Route route) {
        this.route = route;
    }

    Route route() {
        return route;
    }

    WebhookAnswer send(ClassicHttpRequest request) throws IOException {
        answered = false;
        if (!socket.isConnected()) {
            open();
        }
        HttpCoreContext context = HttpCoreContext.create();
        try {
            ClassicHttpResponse response = EXCHANGES.execute(request, http, context);
            answered = true;
            WebhookAnswer answer = WebhookAnswer.read(response);
            reusable = EXCHANGES.keepAlive(request, response, http, context);
            return answer;
        } catch (HttpException e) {
            answered = true;
            throw new IOException("malformed HTTP response: " + e.getMessage(), e);
        }
    }

    /** Whether the server has begun to answer the last request. */
    boolean hasAnswered() {
        return answered;
    }

    /** Whether the server takes another request after its last answer. */
    boolean isReusable() {
        return reusable;
    }

    private void open() throws IOException {
        socket.setTcpNoDelay(true);
        socket.connect(resolve());
        SSLSocket secured = (SSLSocket) route.tls()
                .getSocketFactory()
                .createSocket(socket, route.host(), route.address().getPort(), true);
        secured.setSSLParameters(ServiceTls.identifying(secured.getSSLParameters(), route.host()));
        secured.startHandshake();
        http.bind(secured, socket);
    }

    /** In a thread of its own: a lookup cannot be ended, and would keep a processor from all virtual threads. */
    private InetSocketAddress resolve() throws IOException {
        InetSocketAddress address = route.address();
        if (!address.isUnresolved()) {
            return address;
        }
        try {
            return resolved.completeAsync(
                            () -> new InetSocketAddress(address.getHostString(), address.getPort()),
                            Thread.ofPlatform().name("webhook-lookup").daemon()::start)
                    .get();
        } catch (CancellationException | ExecutionException e) {
            throw new SocketException("the lookup of " + address.getHostString() + " has ended", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Never waits, since it closes what is below TLS. */
    @Override
    public void close() {
        resolved.cancel(false);
        Closer.closeQuietly(socket);
    }
}
