package io.davit.grpc;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Makes blocking unary gRPC calls. */
public final class GrpcCalls {

    private GrpcCalls() {}

    /**
     * Describes a unary method by any instances of its request and response types.
     *
     * @param name such as {@code grpc.health.v1.Health/Check}
     */
    public static <Q extends Message, R extends Message> MethodDescriptor<Q, R> methodDescriptor(
            String name, Q request, R response) {
        return MethodDescriptor.newBuilder(ProtoUtils.marshaller(request), ProtoUtils.marshaller(response))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
    }

    /** @throws io.grpc.StatusRuntimeException if the call fails or times out */
    public static <Q, R> R call(
            Channel channel, MethodDescriptor<Q, R> method, Q request, CallOptions options, Duration timeout) {
        return ClientCalls.blockingUnaryCall(
                channel, method, options.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS), request);
    }
}
