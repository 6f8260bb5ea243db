package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import io.davit.model.internal.ApiTransport.Request;
import io.davit.model.internal.ApiTransport.Response;
import io.davit.operator.runtime.schedule.Platform;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The network between operators and a target that consists of some namespaces of their own API server. It works on the
 * caller's thread, and uses only the platform's time.
 */
public final class FailingTarget {

    /** What can be wrong with a target. */
    public enum Outage {
        UNREACHABLE,

        /** Requests get no response, and watches stay open without events. */
        HANGING,

        /** The operator's credentials are no longer accepted. */
        UNAUTHORIZED,

        /** The operator's RoleBinding in one namespace is gone. */
        FORBIDDEN
    }

    private static final String PROBE_PATH = "/api/v1/namespaces/kube-system";
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final Platform platform;
    private final String namespacePath;
    private volatile @Nullable Outage outage;

    /** Completes when the current connections are reset. */
    private volatile CompletableFuture<Void> reset = new CompletableFuture<>();

    /** @param namespace the one that may be forbidden. Its UID is the cluster's ID, so that the seed determines that too. */
    public FailingTarget(Platform platform, String namespace) {
        this.platform = platform;
        this.namespacePath = "/namespaces/" + namespace;
    }

    /** @param next null if the target works again */
    public void setOutage(@Nullable Outage next) {
        outage = next;
        if (next != Outage.HANGING) {
            CompletableFuture<Void> former = reset;
            reset = new CompletableFuture<>();
            former.complete(null);
        }
    }

    public boolean hangs() {
        return outage == Outage.HANGING;
    }

    /** Returns the target as a process sees it that has this transport to the API server. */
    public ApiTransport over(ApiTransport server) {
        return new ApiTransport() {
            @Override
            public boolean serves(String path) {
                return server.serves(path);
            }

            @Override
            public CompletableFuture<Response> send(Request request) {
                return request.path().equals(PROBE_PATH) ? probe(server, request) : exchange(server, request);
            }
        };
    }

    /** The HTTP client would measure this short timeout in real time. */
    private CompletableFuture<Response> probe(ApiTransport server, Request request) {
        CompletableFuture<Response> response = exchange(
                server, new Request("GET", "/api/v1" + namespacePath, request.headers(), request.body(), null));
        try {
            return response.isDone() || platform.await(response, PROBE_TIMEOUT)
                    ? response
                    : CompletableFuture.failedFuture(new SocketTimeoutException("Read timed out (injected fault)"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return response;
        }
    }

    private CompletableFuture<Response> exchange(ApiTransport server, Request request) {
        return switch (outage) {
            case UNREACHABLE ->
                CompletableFuture.failedFuture(new ConnectException("Connection refused (injected fault)"));
            case HANGING -> noResponse(reset);
            case UNAUTHORIZED -> denial(401, "Unauthorized");
            case FORBIDDEN ->
                request.path().contains(namespacePath + "/") ? denial(403, "Forbidden") : forward(server, request);
            case null -> forward(server, request);
        };
    }

    /** If an outage begins meanwhile, the request takes effect, and its response is lost. */
    private CompletableFuture<Response> forward(ApiTransport server, Request request) {
        CompletableFuture<Void> end = reset;
        return server.send(request).thenCompose(response -> {
            if (request.isWatch()) {
                return CompletableFuture.completedFuture(Responses.withBody(
                        response,
                        Responses.chunks(response).filter(any -> !hangs()).takeUntilOther(Mono.fromFuture(end, true))));
            }
            return hangs() || end.isDone() ? noResponse(end) : CompletableFuture.completedFuture(response);
        });
    }

    private static CompletableFuture<Response> noResponse(CompletableFuture<Void> end) {
        return end.thenCompose(
                any -> CompletableFuture.failedFuture(new SocketException("Connection reset (injected fault)")));
    }

    private static CompletableFuture<Response> denial(int code, String reason) {
        return CompletableFuture.completedFuture(Responses.failure(code, reason, reason + " (injected fault)"));
    }
}
