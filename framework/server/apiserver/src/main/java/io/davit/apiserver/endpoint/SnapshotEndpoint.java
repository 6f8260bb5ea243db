package io.davit.apiserver.endpoint;

import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.storage.Store;
import io.davit.storage.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.Executor;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.publisher.Mono;

/**
 * Serves a snapshot of the whole store, including Secrets, to cluster administrators. It corresponds to etcd's snapshot
 * API; Kubernetes has no equivalent.
 */
final class SnapshotEndpoint {

    static final String PATH = "/davit/snapshot";

    private static final String SYSTEM_MASTERS_GROUP = "system:masters";
    private static final int CHUNK_SIZE_BYTES = 64 * 1024;

    private final Store store;
    private final Executor executor;

    SnapshotEndpoint(Store store, Executor executor) {
        this.store = store;
        this.executor = executor;
    }

    /**
     * Does not rely on RBAC: a wildcard rule for non-resource URLs, as monitoring tools have, must not expose all
     * Secrets.
     */
    Mono<Void> streamSnapshot(ApiRequest request) {
        if (!request.caller().groups().contains(SYSTEM_MASTERS_GROUP)) {
            throw new ApiException(
                    Reason.FORBIDDEN,
                    "forbidden: User \"" + request.caller().name() + "\" cannot get path \"" + PATH
                            + "\": only members of " + SYSTEM_MASTERS_GROUP + " can");
        }
        ServerHttpResponse response = Responses.prepareResponse(request, 200, "application/zip");
        Publisher<DataBuffer> snapshot = DataBufferUtils.outputStreamPublisher(
                this::writeSnapshot, response.bufferFactory(), executor, CHUNK_SIZE_BYTES);
        return response.writeWith(snapshot);
    }

    private void writeSnapshot(OutputStream out) {
        try {
            store.checkpoint(out);
        } catch (StoreException e) {
            throw new ApiException(Reason.SERVICE_UNAVAILABLE, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new UncheckedIOException("failed to send the complete snapshot", e);
        }
    }
}
