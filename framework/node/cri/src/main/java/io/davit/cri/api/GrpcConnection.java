package io.davit.cri.api;

import com.google.protobuf.Message;
import io.davit.cri.api.HealthProto.HealthCheckRequest;
import io.davit.cri.api.HealthProto.HealthCheckResponse;
import io.davit.grpc.GrpcCalls;
import io.davit.grpc.GrpcChannels;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A plaintext gRPC connection for unary calls. */
public final class GrpcConnection implements AutoCloseable {

    private final ManagedChannel channel;
    private final Channel interceptedChannel;

    GrpcConnection(SocketAddress address, ClientInterceptor... interceptors) {
        this.channel = GrpcChannels.openLocal(address);
        this.interceptedChannel = ClientInterceptors.intercept(channel, interceptors);
    }

    /** Returns whether a server's {@code grpc.health.v1.Health} service reports {@code SERVING}. */
    public static boolean isServing(InetSocketAddress address, @Nullable String service, Duration timeout) {
        try (GrpcConnection grpc = new GrpcConnection(address)) {
            var request = HealthCheckRequest.newBuilder().setService(Objects.requireNonNullElse(service, ""));
            var response = grpc.call(
                    "grpc.health.v1.Health/Check", request, HealthCheckResponse.getDefaultInstance(), timeout);
            return response.getStatus() == HealthCheckResponse.ServingStatus.SERVING;
        }
    }

    <R extends Message> R call(String name, Message.Builder request, R responseType, Duration timeout) {
        Message message = request.build();
        try {
            return GrpcCalls.call(
                    interceptedChannel,
                    GrpcCalls.methodDescriptor(name, message, responseType),
                    message,
                    CallOptions.DEFAULT,
                    timeout);
        } catch (StatusRuntimeException e) {
            CriException failure = new CriException(e);
            if (failure.isUnavailable()) {
                channel.resetConnectBackoff(); // The reconnect backoff would otherwise grow to two minutes.
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
