package io.davit.diagnosis.tree;

import io.davit.operator.cache.Key;
import io.davit.operator.runtime.api.Causes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.PortForward;
import io.fabric8.kubernetes.client.http.WebSocketHandshakeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Exchanges one request and its response with a port on a pod's loopback interface. */
@FunctionalInterface
public interface PodConnection {

    Duration TIMEOUT = Duration.ofSeconds(10);
    int MAX_RESPONSE_BYTES = 8 << 20;

    /** Returns all that the pod sends until it closes the connection. */
    byte[] exchange(Key pod, int port, byte[] request) throws IOException;

    /** Connects through the API server, without opening a local port. */
    static PodConnection portForward(KubernetesClient client) {
        return (pod, port, request) -> {
            CountDownLatch closed = new CountDownLatch(1);
            ByteArrayOutputStream response = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    if (size() > MAX_RESPONSE_BYTES) {
                        close();
                    } else {
                        super.write(bytes, offset, length);
                    }
                }

                @Override
                public void close() {
                    closed.countDown();
                }
            };
            try (PortForward forward = client.pods()
                    .inNamespace(pod.namespace())
                    .withName(pod.name())
                    .portForward(
                            port,
                            Channels.newChannel(new ByteArrayInputStream(request)),
                            Channels.newChannel(response))) {
                if (!closed.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IOException("no response within " + TIMEOUT.toSeconds() + " seconds");
                }
                Optional<Throwable> failure = Stream.concat(
                                forward.getServerThrowables().stream(), forward.getClientThrowables().stream())
                        .findFirst();
                if (response.size() == 0 && failure.isPresent()) {
                    throw new IOException(
                            isForbidden(failure.get())
                                    ? "you need the permissions get and create on pods/portforward in namespace "
                                            + pod.namespace()
                                    : Causes.describe(failure.get()));
                }
                return response.toByteArray();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        };
    }

    private static boolean isForbidden(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(each -> (each instanceof WebSocketHandshakeException rejected
                                && rejected.getResponse().code() == HttpURLConnection.HTTP_FORBIDDEN)
                        || (each instanceof KubernetesClientException denied
                                && denied.getCode() == HttpURLConnection.HTTP_FORBIDDEN));
    }
}
