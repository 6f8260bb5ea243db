package io.davit.apiserver.endpoint;

import io.davit.apiserver.audit.AuditContext;
import io.davit.apiserver.local.LocalRequest;
import io.davit.apiserver.metrics.RequestObservation;
import io.davit.apiserver.negotiation.Encoding;
import io.davit.apiserver.negotiation.NegotiatedFormat;
import io.davit.apiserver.negotiation.Transform;
import io.davit.apiserver.request.ListOptions;
import io.davit.apiserver.watch.TransformingWatchEncoder;
import io.davit.apiserver.watch.WatchEncoder;
import io.davit.apiserver.watch.WatchStream;
import io.davit.model.error.ApiException;
import io.davit.model.error.Details;
import io.davit.model.error.Reason;
import io.davit.registry.resource.ServedVersion;
import io.davit.storage.Store;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.reactive.socket.WebSocketMessage;
import org.springframework.web.reactive.socket.WebSocketSession;
import org.springframework.web.reactive.socket.server.support.HandshakeWebSocketService;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Watches, over HTTP and over WebSocket. */
final class WatchEndpoint {

    private static final Duration MIN_WATCH_TIMEOUT = Duration.ofMinutes(30);

    private final HandshakeWebSocketService webSocketService = new HandshakeWebSocketService();

    private final ResponseTransforms transforms;

    /** Emits when all watches are to end. */
    private final Sinks.Empty<Void> shutdownSignal = Sinks.empty();

    private final Store store;

    /** Emits at shutdown, and when the store is disconnected: a silent watch would keep its client on stale state. */
    private final Mono<Void> stopSignal;

    WatchEndpoint(Store store, Clock clock) {
        this.store = store;
        this.stopSignal =
                store.isShared() ? shutdownSignal.asMono().or(whenDisconnected(store)) : shutdownSignal.asMono();
        this.transforms = new ResponseTransforms(clock);
    }

    /** All open watches share one timer. */
    private static Mono<Void> whenDisconnected(Store store) {
        return Flux.interval(Duration.ofSeconds(1))
                .onBackpressureDrop()
                .filter(tick -> store.isDisconnected())
                .share()
                .next()
                .then();
    }

    /** Ends open watches as if they had timed out, so that clients see a complete body. New watches end immediately. */
    void endWatches() {
        shutdownSignal.tryEmitEmpty();
    }

    Mono<Void> watch(ApiRequest request, ServedVersion servedVersion) {
        if (!servedVersion.definition().supportsVerb("watch")) {
            throw ApiException.methodNotSupported(servedVersion.groupResource(), "watch");
        }
        if (store.isDisconnected()) {
            GoAway.send(request.exchange().getResponse());
            throw new ApiException(
                    Reason.SERVICE_UNAVAILABLE,
                    "this server cannot watch for changes: its store is unreachable or has no leader",
                    Details.NONE.withRetryAfter(1));
        }
        NegotiatedFormat format = request.negotiation().watchFormat();
        ListOptions options = ListOptions.parse(request.query(), true);
        SelectionPredicate selection =
                SelectionPredicate.of(servedVersion, request.info().namespace(), options);
        String name = request.info().parts().size() > 1 ? request.info().parts().get(1) : "";
        if (!name.isEmpty()) {
            selection = selection.withName(name);
        }
        long revision = options.parseWatchRevision(
                servedVersion.groupResource().group(),
                servedVersion.groupResource().resource());
        if (format.transform() instanceof Transform.MetadataList) {
            // An event cannot be a list. Upstream ends the stream at the first event; this server ends it immediately.
            return Responses.writeBytes(request, 200, format.watchContentType(), new byte[0]);
        }
        WatchStream stream = new WatchStream(
                        servedVersion,
                        selection.keyPrefix(),
                        selection,
                        createEncoder(request, servedVersion, format),
                        resolveStartPosition(servedVersion, options, revision),
                        options.allowWatchBookmarks(),
                        resolveTimeout(options))
                .onInitialized(request.seat()::release);
        if (request.exchange().getRequest() instanceof LocalRequest local) {
            stream.runOn(local.watchExecutor());
        }
        return stream.prepare().then(Mono.defer(() -> respond(request, format, stream)));
    }

    private Mono<Void> respond(ApiRequest request, NegotiatedFormat format, WatchStream stream) {
        if (request.header("Upgrade").equalsIgnoreCase("websocket")) {
            return serveWebSocket(request, format, stream);
        }
        request.auditContext().onResponseStarted(HttpStatus.OK.value());
        return Responses.stream(
                request,
                format.watchContentType(),
                stream.batches(Responses.eventLoop(request)).takeUntilOther(stopSignal));
    }

    private WatchEncoder createEncoder(ApiRequest request, ServedVersion servedVersion, NegotiatedFormat format) {
        return format.encoding() == Encoding.JSON && format.transform() instanceof Transform.None
                ? WatchEncoder.forJson(servedVersion)
                : new TransformingWatchEncoder(
                        servedVersion,
                        format.encoding(),
                        transforms.transformerFor(request, servedVersion, format.transform()));
    }

    /** Determines the starting point of the watch. */
    private static WatchStream.StartPosition resolveStartPosition(
            ServedVersion servedVersion, ListOptions options, long revision) {
        Boolean initial = options.sendInitialEvents();
        if (initial != null && initial) {
            return new WatchStream.StartPosition(true, 0, revision, options.allowWatchBookmarks());
        }
        if (initial == null && revision == 0) {
            return new WatchStream.StartPosition(true, 0, 0, options.allowWatchBookmarks());
        }
        long after = revision == 0 ? servedVersion.storage().store().revision() : revision;
        return new WatchStream.StartPosition(false, after, 0, false);
    }

    private static Duration resolveTimeout(ListOptions options) {
        Long requested = options.timeoutSeconds();
        if (requested != null && requested != 0) {
            return Duration.ofSeconds(Math.clamp(requested, 0, Integer.MAX_VALUE));
        }
        return MIN_WATCH_TIMEOUT.plusMillis(ThreadLocalRandom.current().nextLong(MIN_WATCH_TIMEOUT.toMillis()));
    }

    /* Never cancelled: that would free a last frame that another thread is about to send, when the client closes at the same time. */
    private static Mono<Void> closeSession(WebSocketSession session) {
        return Mono.fromFuture(() -> session.close().toFuture(), true);
    }

    /** Sends one event per WebSocket message, without a newline or length prefix. */
    private Mono<Void> serveWebSocket(ApiRequest request, NegotiatedFormat format, WatchStream stream) {
        boolean binary = format.encoding() == Encoding.PROTOBUF;
        RequestObservation observation = request.observation().detach();
        int code = HttpStatus.SWITCHING_PROTOCOLS.value();
        request.auditContext().onResponseStarted(code);
        AuditContext auditContext = request.auditContext().detach();
        WebSocketHandler handler = session -> {
            Flux<WebSocketMessage> sent = stream.frames()
                    .takeUntilOther(stopSignal)
                    .map(bytes -> binary
                            ? session.binaryMessage(
                                    buffers -> buffers.wrap(Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)))
                            : session.textMessage(new String(bytes, 0, bytes.length - 1, StandardCharsets.UTF_8)));
            Mono<Void> closed = session.receive().then();
            // one at a time: prefetched messages would fill the memory if the client stops reading
            Mono<Void> all = sent.concatMap(message -> session.send(Mono.just(message)), 0)
                    .then(closeSession(session));
            return Mono.firstWithSignal(all, closed).doFinally(ignored -> {
                observation.end(HttpStatus.SWITCHING_PROTOCOLS);
                auditContext.complete(code);
            });
        };
        return webSocketService.handleRequest(request.exchange(), handler).doOnError(ignored -> {
            observation.end(null);
            auditContext.complete(HttpStatus.BAD_REQUEST.value());
        });
    }
}
