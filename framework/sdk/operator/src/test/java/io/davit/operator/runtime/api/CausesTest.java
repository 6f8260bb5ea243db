package io.davit.operator.runtime.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class CausesTest {

    @Test
    void explainsAFailedConnectionOfTheJdkClient() throws IOException {
        // A bound socket that does not listen refuses connections, and keeps its port from being reused.
        try (Socket socket = new Socket();
                HttpClient client = HttpClient.newHttpClient()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + socket.getLocalPort()))
                    .build();

            Throwable failure = catchThrowable(() -> client.send(request, HttpResponse.BodyHandlers.discarding()));

            assertThat(Causes.describeWithType(failure)).startsWithIgnoringCase("ConnectException: connection refused");
        }
    }

    @Test
    void explainsAnUnresolvedHostInAWrappedException() {
        Throwable cause = new ConnectException().initCause(new UnresolvedAddressException());

        assertThat(Causes.describeWithType(new IllegalStateException("I/O error on GET: null", cause)))
                .isEqualTo("IllegalStateException: I/O error on GET: the host name cannot be resolved");
    }

    @Test
    void printsClassNameOnceForExceptionWithoutMessage() {
        assertThat(Causes.describeWithType(new ExecutionException(new TimeoutException())))
                .isEqualTo("TimeoutException");
    }
}
