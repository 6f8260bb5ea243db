package io.davit.test.fault;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.davit.model.internal.ApiTransport;
import io.davit.model.internal.ApiTransport.Request;
import io.davit.model.internal.ApiTransport.Response;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Serves a transport on a loopback port, for clients of any library. */
public final class HttpEndpoint implements AutoCloseable {

    static {
        // Otherwise the events of a watch wait for the acknowledgement of the one before.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    private final ApiTransport transport;
    private final HttpServer httpServer;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final String token = UUID.randomUUID().toString();

    public HttpEndpoint(ApiTransport transport) {
        this.transport = transport;
        try {
            httpServer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        httpServer.setExecutor(executor);
        httpServer.createContext("/", this::handle);
        httpServer.start();
    }

    public String url() {
        return "http://127.0.0.1:" + httpServer.getAddress().getPort();
    }

    /** Returns the bearer token that requests need, so that other local processes cannot use the operator's permissions. */
    public String token() {
        return token;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    exchange.getRequestBody().readAllBytes(),
                    null);
            Response response = request.header("Authorization").equals("Bearer " + token)
                    ? transport.send(request).get()
                    : Responses.failure(401, "Unauthorized", "Unauthorized");
            Responses.endToEnd(response.headers()).forEach(exchange.getResponseHeaders()::put);
            if (request.isWatch()) {
                stream(response, exchange);
            } else {
                byte[] body = Responses.read(response);
                exchange.sendResponseHeaders(response.code(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private static void stream(Response response, HttpExchange exchange) throws IOException {
        try (Stream<byte[]> chunks = Responses.chunks(response).toStream(1)) {
            exchange.sendResponseHeaders(response.code(), 0);
            OutputStream client = exchange.getResponseBody();
            client.flush();
            for (Iterator<byte[]> remaining = chunks.iterator(); remaining.hasNext(); ) {
                client.write(remaining.next());
                client.flush();
            }
        }
    }

    @Override
    public void close() {
        httpServer.stop(0);
        executor.shutdownNow();
    }
}
