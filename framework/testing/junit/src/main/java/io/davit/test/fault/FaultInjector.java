package io.davit.test.fault;

import io.davit.model.internal.ApiTransport;
import io.davit.operator.cache.Key;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * The transport of one operator process, which injects the faults of a plan. It works on the caller's thread, and has no
 * timers. After the process crashes, its requests are not forwarded and get no response.
 */
public final class FaultInjector implements ApiTransport, AutoCloseable {

    /** @param target empty for the test's own cluster */
    private record Route(String target, ApiServer server) {

        /** Names a kind such that the watches of different clusters are not mistaken for each other. */
        String kindOf(Request request) {
            ApiPath path = ApiPath.parse(request.path());
            return (path == null
                            ? request.path()
                            : path.apiVersion() + "/"
                                    + server.kindResolver().kindFor(path.apiVersion(), path.resource()))
                    + Write.suffixFor(target);
        }
    }

    private final Route home;
    private final String testNamespace;
    private final OpenWatches openWatches = new OpenWatches();
    private final CompletableFuture<Response> closed = new CompletableFuture<>();
    private final CompletableFuture<Void> crash = new CompletableFuture<>();
    private volatile FaultPlan plan;
    private volatile RunObserver observer;
    private volatile boolean crashed;

    public FaultInjector(ApiServer server, String testNamespace, FaultPlan plan, RunObserver observer) {
        this.home = new Route("", server);
        this.testNamespace = testNamespace;
        this.plan = plan;
        this.observer = observer;
    }

    void follow(FaultPlan nextPlan, RunObserver nextObserver) {
        plan = nextPlan;
        observer = nextObserver;
    }

    RunObserver observer() {
        return observer;
    }

    OpenWatches openWatches() {
        return openWatches;
    }

    public boolean hasCrashed() {
        return crashed;
    }

    /** Lets a process shut down that has crashed, or that crashes during its shutdown. */
    public void closeAfterCrash() {
        var unused = crash.thenRun(this::close);
    }

    /** Ends the delay or the expiry of watches, and returns whether there was one. */
    public boolean releaseEvents() {
        return openWatches.resume();
    }

    /** Makes an external call of the process, or injects the planned fault at it. A crashed process makes no more calls. */
    public @Nullable Object call(String method, Key resource, Callable<@Nullable Object> call) throws Exception {
        blockIfCrashed();
        Fault fault = plan.onWrite(Write.forExternalCall(method, resource, testNamespace));
        if (fault == Fault.DEATH_BEFORE_CALL) {
            crash();
            blockIfCrashed();
        } else if (fault == Fault.FAILED_CALL) {
            throw new ConnectException("Connection refused (injected fault)");
        }
        RunObserver current = observer;
        current.callStarted();
        Object result;
        try {
            result = call.call();
        } finally {
            current.callEnded();
            if (fault == Fault.DEATH_AFTER_CALL) {
                crash();
            }
        }
        blockIfCrashed();
        if (fault == Fault.LOST_RESULT) {
            throw new SocketTimeoutException("Read timed out (injected fault)");
        }
        return result;
    }

    /** Blocks a crashed process until it is closed, and then throws the exception that the runtime does not log. */
    private void blockIfCrashed() {
        if (crashed) {
            try {
                closed.get();
            } catch (ExecutionException e) {
                // It is closed.

            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new NotLeadingException();
        }
    }

    @Override
    public boolean serves(String path) {
        return home.server().servesLocally(path);
    }

    @Override
    public CompletableFuture<Response> send(Request request) {
        return send(home, request);
    }

    /** Sends a request of the same process to a target, where it is subject to the same plan. */
    CompletableFuture<Response> sendToTarget(String name, ApiServer server, Request request) {
        return send(new Route(name, server), request);
    }

    private CompletableFuture<Response> send(Route route, Request request) {
        if (crashed) {
            return noResponse();
        }
        if (request.isWatch()) {
            return openWatches.whenUnblocked().thenCompose(any -> crashed ? noResponse() : watch(route, request));
        }
        try {
            Response response = exchange(route, request);
            return crashed ? noResponse() : CompletableFuture.completedFuture(response);
        } catch (IOException | CompletionException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Fails when this is closed, so that the process can shut down. */
    private CompletableFuture<Response> noResponse() {
        return closed.copy();
    }

    /** Returns null if the process has crashed. */
    private @Nullable Response exchange(Route route, Request request) throws IOException {
        UnreadableObject neighbor = findUnreadableObjectFor(route, request);
        if (neighbor != null && !isCollectionRequest(request)) {
            return Responses.json(200, neighbor.respond(request.body(), testNamespace));
        }
        WriteRequestParser writeParser =
                new WriteRequestParser(route.server().kindResolver(), testNamespace, route.target());
        Write write = writeParser.parse(
                request.method(), URI.create(request.target()), request.header("Content-Type"), request.body());
        Fault fault = write == null ? null : plan.onWrite(write);
        if (fault == Fault.CONFLICT) {
            return Responses.failure(
                    409,
                    "Conflict",
                    write
                            + " cannot be fulfilled: the object has been modified; please apply your changes to the latest version and try again");
        }
        injectBefore(route, request, fault);
        if (crashed) {
            return null;
        }
        Response response = route.server().send(request).join();
        byte[] body = Responses.read(response);
        if (write != null && response.code() < 300) {
            Write created = writeParser.withCreatedName(write, body);
            plan.recordCompleted(created);
            observer.wrote(created, body);
        }
        if (fault == Fault.DEATH_AFTER) {
            crash();
        } else if (fault == Fault.LOST_ANSWER) {
            return Responses.failure(504, "Timeout", "Timeout: request did not complete within the allotted timeout");
        }
        boolean isList = request.method().equals("GET") && response.code() == 200;
        return Responses.withBody(
                response,
                Flux.just(neighbor != null && isList ? neighbor.addToListResponse(body, testNamespace) : body));
    }

    private void injectBefore(Route route, Request request, @Nullable Fault fault) {
        switch (fault) {
            case DEATH_BEFORE -> crash();
            case ENDED_WATCHES -> openWatches.closeAll();
            case LATE_WATCH -> openWatches.delayEvents(route.kindOf(request));
            case EXPIRED_WATCHES -> openWatches.expire();
            case null, default -> {}
        }
    }

    private CompletableFuture<Response> watch(Route route, Request request) {
        OpenWatches.Scope scope = new OpenWatches.Scope(
                route.kindOf(request),
                request.path(),
                request.parameter("labelSelector") + request.parameter("fieldSelector"));
        if (openWatches.takeExpiry(scope)) {
            return CompletableFuture.completedFuture(Responses.failure(410, "Expired", "too old resource version"));
        }
        String version = request.parameter("resourceVersion");
        long since = version.matches("\\d{1,18}") ? Long.parseLong(version) : 0;
        UnreadableObject neighbor = findUnreadableObjectFor(route, request);
        return route.server().send(request).thenApply(response -> {
            if (response.code() != 200) {
                return response;
            }
            if (requestsFullObjects(request)) {
                plan.recordWatch(scope.kind());
            }
            Flux<byte[]> events = openWatches.open(scope, since, Responses.chunks(response));
            byte[] first = neighbor == null ? new byte[0] : neighbor.watchEvent(since, testNamespace);
            return Responses.withBody(
                    response, first.length == 0 ? events : Flux.just(first).concatWith(events));
        });
    }

    /** The unreadable object of this run, if the request concerns it. */
    private @Nullable UnreadableObject findUnreadableObjectFor(Route route, Request request) {
        UnreadableObject neighbor = plan.unreadableObject();
        return neighbor != null
                        && ApiPath.parse(request.path()) instanceof ApiPath path
                        && requestsFullObjects(request)
                        && neighbor.matchesRequest(path, route.kindOf(request), testNamespace)
                ? neighbor
                : null;
    }

    /**
     * Returns whether the request is for full objects, rather than for metadata only, for one object by field selector,
     * or for a later page.
     */
    private static boolean requestsFullObjects(Request request) {
        return !request.header("Accept").contains(";as=")
                && request.parameter("fieldSelector").isEmpty()
                && request.parameter("continue").isEmpty();
    }

    private static boolean isCollectionRequest(Request request) {
        return ApiPath.parse(request.path()) instanceof ApiPath path
                && path.name().isEmpty();
    }

    private void crash() {
        synchronized (this) {
            if (crashed) {
                return;
            }
            crashed = true;
        }
        openWatches.dropSilently();
        observer.died();
        crash.complete(null);
    }

    @Override
    public void close() {
        crashed = true;
        openWatches.dropSilently();
        closed.completeExceptionally(new NotLeadingException());
    }
}
