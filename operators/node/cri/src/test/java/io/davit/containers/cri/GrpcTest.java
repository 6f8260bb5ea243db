package io.davit.containers.cri;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GrpcTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int SERVING = 1;
    private static final int NOT_SERVING = 2;

    @Test
    void aProbeAsksTheHealthServiceForItsName() throws Exception {
        MethodDescriptor<byte[], byte[]> check = Grpc.unary("grpc.health.v1.Health/Check");
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(ServerServiceDefinition.builder("grpc.health.v1.Health")
                        .addMethod(check, ServerCalls.asyncUnaryCall((request, answer) -> {
                            boolean broken = Fields.of(ByteString.copyFrom(request))
                                    .text(1)
                                    .equals("broken");
                            answer.onNext(new Message()
                                    .number(1, broken ? NOT_SERVING : SERVING)
                                    .toBytes());
                            answer.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort());
        try {
            assertThat(Grpc.isServing(address, null, PATIENCE)).isTrue();
            assertThat(Grpc.isServing(address, "broken", PATIENCE)).isFalse();
        } finally {
            server.shutdownNow().awaitTermination();
        }
        assertThatThrownBy(() -> Grpc.isServing(address, null, PATIENCE)).isInstanceOf(CriException.class);
    }
}
