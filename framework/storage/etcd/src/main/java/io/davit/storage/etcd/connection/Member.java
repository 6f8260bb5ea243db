package io.davit.storage.etcd.connection;

import io.davit.grpc.GrpcCalls;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.time.Duration;
import java.util.Iterator;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The connection to one etcd member. It never retries a call: {@link Members} adds failover.
 *
 * <p>It uses only jetcd's gRPC stubs. jetcd's client needs another version of Vert.x than the Kubernetes client, and
 * decides by itself which calls to retry. A write whose outcome is unknown must never be retried, because the first
 * attempt could be applied after the second.
 */
public record Member(URI url, ManagedChannel channel) {

    /** @throws StatusRuntimeException if the call fails or times out */
    <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        return call(method, request, CallOptions.DEFAULT, timeout);
    }

    <Q, R> R call(MethodDescriptor<Q, R> method, Q request, CallOptions options, Duration timeout) {
        return GrpcCalls.call(channel, method, request, options, timeout);
    }

    /** Returns a channel whose calls and watches fail while the member has no leader. */
    public Channel requiringLeader() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /**
     * Makes a server-streaming call, with one response in memory at a time.
     *
     * @param translator maps a failure to the exception that the iterator throws
     */
    public <Q, R> Iterator<R> stream(
            MethodDescriptor<Q, R> method,
            Q request,
            CallOptions options,
            Function<StatusRuntimeException, RuntimeException> translator) {
        Iterator<R> responses = ClientCalls.blockingServerStreamingCall(channel, method, options, request);
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return withErrorTranslation(responses::hasNext);
            }

            @Override
            public R next() {
                return withErrorTranslation(responses::next);
            }

            private <T> T withErrorTranslation(Supplier<T> step) {
                try {
                    return step.get();
                } catch (StatusRuntimeException e) {
                    throw translator.apply(e);
                }
            }
        };
    }

    /** Returns the etcd version, such as {@code 3.4.23}. */
    String fetchVersion(Duration timeout) {
        return call(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), timeout)
                .getVersion();
    }

    /** Describes a failed call by its root cause, or else by etcd's message. */
    public static String describe(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause != null && cause.getMessage() != null) {
            return cause.getMessage();
        }
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "the request timed out";
        }
        return status.getDescription() == null ? status.getCode().toString() : status.getDescription();
    }

    /** Returns whether a learner has rejected a call. etcd 3.6 uses the code of other errors for that. */
    public static boolean isRejectedByLearner(Status status) {
        return "etcdserver: rpc not supported for learner".equals(status.getDescription());
    }
}
