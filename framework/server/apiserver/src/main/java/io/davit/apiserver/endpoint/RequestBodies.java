package io.davit.apiserver.endpoint;

import io.davit.apiserver.local.LocalRequest;
import io.davit.model.error.ApiException;
import io.davit.model.error.Reason;
import io.davit.registry.request.Deadline;
import io.netty.buffer.ByteBuf;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.time.Duration;
import java.util.Arrays;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.Connection;
import reactor.netty.http.server.HttpServerRequest;

/** Reads complete request bodies, with a size limit. */
public final class RequestBodies {

    /** Set on a connection while a request body is incomplete. */
    public static final AttributeKey<Boolean> BODY_PENDING_ATTRIBUTE =
            AttributeKey.valueOf(RequestBodies.class, "awaited");

    /** kube-apiserver's maximum body size. */
    static final int MAX_BODY_BYTES = 3 * 1024 * 1024;

    private static final int MAX_INITIAL_CAPACITY = 64 * 1024;

    /** The read timeout for requests without a deadline. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(10);

    private RequestBodies() {}

    static Mono<byte[]> read(ApiRequest request) {
        return read(request, MAX_BODY_BYTES);
    }

    static Mono<byte[]> read(ApiRequest request, int limit) {
        if (request.exchange().getRequest() instanceof LocalRequest local) {
            return local.bodyBytes().length > limit ? Mono.error(tooLargeError(limit)) : Mono.just(local.bodyBytes());
        }
        HttpServerRequest nativeRequest =
                ServerHttpRequestDecorator.getNativeRequest(request.exchange().getRequest());
        long contentLength = request.exchange().getRequest().getHeaders().getContentLength();
        if (contentLength > limit) {
            return Mono.error(tooLargeError(limit));
        }
        Attribute<Boolean> bodyPending = ((Connection) nativeRequest).channel().attr(BODY_PENDING_ATTRIBUTE);
        bodyPending.set(true);
        return nativeRequest
                .receive()
                .collect(() -> new BodyBuffer((int) contentLength, limit), BodyBuffer::append)
                .doOnTerminate(() -> bodyPending.set(false))
                .map(BodyBuffer::bytes)
                .timeout(
                        request.deadline().remaining(READ_TIMEOUT),
                        Mono.error(Deadline::timeoutError),
                        timeoutScheduler((Connection) nativeRequest));
    }

    /** Schedules timeouts on the event loop, which avoids a separate timer thread. */
    private static Scheduler timeoutScheduler(Connection connection) {
        return Schedulers.fromExecutorService(connection.channel().eventLoop());
    }

    /** The bytes received so far. */
    private static final class BodyBuffer {

        private final int limit;
        private byte[] bytes;
        private int length;

        /**
         * @param contentLength the content length, or -1 if unknown. Large buffers are only allocated as data arrives.
         */
        BodyBuffer(int contentLength, int limit) {
            this.limit = limit;
            this.bytes = new byte[Math.clamp(contentLength, 0, MAX_INITIAL_CAPACITY)];
        }

        void append(ByteBuf part) {
            int partLength = part.readableBytes();
            if (partLength > limit - length) {
                throw tooLargeError(limit);
            }
            if (partLength > bytes.length - length) {
                bytes = Arrays.copyOf(bytes, Math.max(length + partLength, Math.min(limit, 2 * length)));
            }
            part.readBytes(bytes, length, partLength);
            length += partLength;
        }

        byte[] bytes() {
            return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
        }
    }

    private static ApiException tooLargeError(int limit) {
        return new ApiException(Reason.REQUEST_ENTITY_TOO_LARGE, "Request entity too large: limit is " + limit);
    }
}
