package io.davit.cri.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.davit.cri.api.HealthProto.HealthCheckRequest;
import io.davit.cri.api.HealthProto.HealthCheckResponse;
import io.davit.cri.api.HealthProto.HealthCheckResponse.ServingStatus;
import io.davit.grpc.GrpcCalls;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GrpcConnectionTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Test
    void sendsServiceNameInGrpcHealthCheck() throws Exception {
        var check = GrpcCalls.methodDescriptor(
                "grpc.health.v1.Health/Check",
                HealthCheckRequest.getDefaultInstance(),
                HealthCheckResponse.getDefaultInstance());
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder("grpc.health.v1.Health")
                        .addMethod(check, ServerCalls.asyncUnaryCall((request, response) -> {
                            boolean broken = request.getService().equals("broken");
                            response.onNext(HealthCheckResponse.newBuilder()
                                    .setStatus(broken ? ServingStatus.NOT_SERVING : ServingStatus.SERVING)
                                    .build());
                            response.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort());
        try {
            assertThat(GrpcConnection.isServing(address, null, TIMEOUT)).isTrue();
            assertThat(GrpcConnection.isServing(address, "broken", TIMEOUT)).isFalse();
        } finally {
            server.shutdownNow().awaitTermination();
        }
        assertThatThrownBy(() -> GrpcConnection.isServing(address, null, TIMEOUT))
                .isInstanceOf(CriException.class);
    }
}
