package io.davit.repository.blobstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** How every store behind a server reports failures. */
abstract class ObjectStoreContract extends BlobStoreContract {

    abstract BlobStore storeWithWrongCredentials();

    /** Returns a store in the bucket {@code absent}. */
    abstract BlobStore storeWithMissingBucket();

    /** Returns a store that makes two attempts per request. */
    abstract BlobStore storeWithEndpoint(URI endpoint);

    static AbstractThrowableAssert<?, ? extends Throwable> assertFails(Reason reason, ThrowingCallable request) {
        return assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        RepositoryException.class,
                        e -> assertThat(e.reason()).as(e.getMessage()).isEqualTo(reason));
    }

    private static void assertAllRequestsFail(BlobStore store, Reason reason, String message) {
        try (store) {
            assertFails(reason, () -> store.list("keys/")).hasMessageContaining(message);
            assertFails(reason, () -> store.create("keys/1", new byte[1])).hasMessageContaining(message);
            assertFails(reason, () -> store.readAllBytes("keys/1")).hasMessageContaining(message);
            assertFails(reason, () -> store.read("keys/1", 0, 1)).hasMessageContaining(message);
            assertFails(reason, () -> readRangeAsStream(store, "keys/1", 0, 1)).hasMessageContaining(message);
            assertFails(reason, () -> store.delete("keys/1")).hasMessageContaining(message);
        }
    }

    @Test
    void wrongCredentialsAreDenied() {
        assertAllRequestsFail(storeWithWrongCredentials(), Reason.Denied, "check the credentials");
    }

    @Test
    void reportsMissingBucket() {
        assertAllRequestsFail(storeWithMissingBucket(), Reason.Missing, "absent does not exist; create it first");
    }

    @Test
    void reportsUnreachableEndpointAsUnavailable() throws IOException {
        // A bound socket that does not listen refuses connections, and reserves the port.
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertAllRequestsFail(
                    storeWithEndpoint(URI.create("http://127.0.0.1:" + reserved.getLocalPort() + "/davit")),
                    Reason.Unavailable,
                    "Connection refused");
        }
    }
}
