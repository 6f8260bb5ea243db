package io.davit.storage.encryption.kms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.davit.grpc.GrpcCalls;
import io.davit.storage.encryption.kms.KmsProto.DecryptRequest;
import io.davit.storage.encryption.kms.KmsProto.DecryptResponse;
import io.davit.storage.encryption.kms.KmsProto.EncryptRequest;
import io.davit.storage.encryption.kms.KmsProto.EncryptResponse;
import io.davit.storage.encryption.kms.KmsProto.StatusRequest;
import io.davit.storage.encryption.kms.KmsProto.StatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KmsProviderTest {

    private static final byte[] ASSOCIATED_DATA = "/registry/secrets/default/one".getBytes(UTF_8);
    private static final String SECRET_JSON =
            "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"name\":\"one\"},\"data\":{\"password\":\"aHVzaA==\"}}";
    private static final Map<String, ByteString> ANNOTATIONS =
            Map.of("version.example.com", ByteString.copyFromUtf8("7"));

    @TempDir
    private Path directory;

    private final List<String> pluginCalls = new CopyOnWriteArrayList<>();
    private Path socket;
    private EventLoopGroup eventLoopGroup;
    private Server pluginServer;

    /** Starts a KMS plugin with a trivial cipher. */
    @BeforeEach
    void startPlugin() throws IOException {
        socket = directory.resolve("kms.sock");
        eventLoopGroup = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        pluginServer = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioServerDomainSocketChannel.class)
                .bossEventLoopGroup(eventLoopGroup)
                .workerEventLoopGroup(eventLoopGroup)
                .addService(ServerServiceDefinition.builder(KmsPluginClient.SERVICE_NAME)
                        .addMethod(unaryMethod(
                                "Status",
                                StatusRequest.getDefaultInstance(),
                                unused -> StatusResponse.newBuilder()
                                        .setHealthz("ok")
                                        .setKeyId("k1")
                                        .build()))
                        .addMethod(unaryMethod(
                                "Encrypt",
                                EncryptRequest.getDefaultInstance(),
                                request -> EncryptResponse.newBuilder()
                                        .setCiphertext(xorBytes(request.getPlaintext()))
                                        .setKeyId("k1")
                                        .putAllAnnotations(ANNOTATIONS)
                                        .build()))
                        .addMethod(unaryMethod("Decrypt", DecryptRequest.getDefaultInstance(), request -> {
                            if (!request.getKeyId().equals("k1")
                                    || !request.getAnnotationsMap().equals(ANNOTATIONS)) {
                                throw Status.INVALID_ARGUMENT
                                        .withDescription("no such key")
                                        .asRuntimeException();
                            }
                            return DecryptResponse.newBuilder()
                                    .setPlaintext(xorBytes(request.getCiphertext()))
                                    .build();
                        }))
                        .build())
                .build()
                .start();
    }

    @AfterEach
    void stopPlugin() {
        pluginServer.shutdownNow();
        var unused = eventLoopGroup.shutdownGracefully();
    }

    private <Q extends Message> ServerMethodDefinition<Q, Message> unaryMethod(
            String name, Q requestType, Function<Q, Message> handler) {
        MethodDescriptor<Q, Message> method = GrpcCalls.methodDescriptor(
                KmsPluginClient.SERVICE_NAME + "/" + name, requestType, Empty.getDefaultInstance());
        return ServerMethodDefinition.create(method, ServerCalls.asyncUnaryCall((request, responses) -> {
            pluginCalls.add(name);
            try {
                responses.onNext(handler.apply(request));
                responses.onCompleted();
            } catch (RuntimeException e) {
                responses.onError(e);
            }
        }));
    }

    private static ByteString xorBytes(ByteString bytes) {
        byte[] flipped = bytes.toByteArray();
        for (int i = 0; i < flipped.length; i++) {
            flipped[i] ^= 0x5a;
        }
        return ByteString.copyFrom(flipped);
    }

    private KmsProvider newProvider() {
        return new KmsProvider("vault", socket, Duration.ofSeconds(10));
    }

    @Test
    void callsThePluginOncePerKey() throws Exception {
        byte[] stored;
        try (KmsProvider provider = newProvider()) {
            stored = provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8));
            provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8));
            assertThat(provider.decrypt(ASSOCIATED_DATA, stored))
                    .asString(UTF_8)
                    .isEqualTo(SECRET_JSON);
            assertThat(provider.isCurrent(stored)).isTrue();
        }
        assertThat(new String(stored, UTF_8))
                .startsWith("k8s:enc:kms:v2:vault:")
                .doesNotContain("password");

        try (KmsProvider afterRestart = newProvider()) {
            assertThat(afterRestart.decrypt(ASSOCIATED_DATA, stored))
                    .asString(UTF_8)
                    .isEqualTo(SECRET_JSON);
            afterRestart.decrypt(ASSOCIATED_DATA, stored);
        }
        assertThat(pluginCalls).containsExactly("Encrypt", "Decrypt");
    }

    /** Encrypted by the packages of kube-apiserver 1.36, with a key for each value and in the older format. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "azhzOmVuYzprbXM6djI6dmF1bHQ6CpgB/eGM3vHhlMW4OnH0PgkN0wOoTTXsywjxaMoS60FvkmQpYO1De2dK5sz11npQS1QsgPafR54W0n8Xc0o2CxW4zNp+8NX8q5+VSt50qjHZLg3k37SZku3ZXH4+hImwJ/J7McmE1Njiaz0NSvql9teuEaQRlfYdTh/hkw/a3imYG/Cd4jxUFzX209HlMpLaGpJQWhYuv7hMH0USAmsxGiAVrcRWITyHLcMFBoXBER+OtxSZVJ5blUCDfut/mA4CZiIYChN2ZXJzaW9uLmV4YW1wbGUuY29tEgE3KAE=",
                "azhzOmVuYzprbXM6djI6dmF1bHQ6CnjeTQRZAcqaOwAAAAAjdRsdfhus2K0zdzsFpqNaBxEuutupu9q5gEic7HwL8y+KuxCTzcPEsGlJcTFUWjt7KMqrAuSYadjYdRUYU9ynC3EGLGGi2Q1oRPtnDBgsya0HxPVZS4kRZjd0wuT4SK96NLYtlhfp+MND9DgSAmsxGiCEl9K+19OZ0Gyo6THJqgaXTBVQ7AHCOsN3g4R451+r+CIYChN2ZXJzaW9uLmV4YW1wbGUuY29tEgE3"
            })
    void decryptsValuesWrittenByKubeApiserver(String stored) throws Exception {
        try (KmsProvider provider = newProvider()) {
            assertThat(provider.decrypt(ASSOCIATED_DATA, Base64.getDecoder().decode(stored)))
                    .asString(UTF_8)
                    .isEqualTo(SECRET_JSON);
        }
    }

    @Test
    void reportsAnUnavailablePlugin() {
        try (KmsProvider provider = new KmsProvider("vault", directory.resolve("none.sock"), Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> provider.encrypt(ASSOCIATED_DATA, SECRET_JSON.getBytes(UTF_8)))
                    .isInstanceOf(GeneralSecurityException.class)
                    .hasMessage("no KMS plugin is listening at " + directory.resolve("none.sock") + ": start it");
        }
    }
}
