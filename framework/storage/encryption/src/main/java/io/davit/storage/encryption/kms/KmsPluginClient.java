package io.davit.storage.encryption.kms;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.davit.grpc.GrpcCalls;
import io.davit.grpc.GrpcChannels;
import io.davit.storage.encryption.kms.KmsProto.DecryptRequest;
import io.davit.storage.encryption.kms.KmsProto.DecryptResponse;
import io.davit.storage.encryption.kms.KmsProto.EncryptRequest;
import io.davit.storage.encryption.kms.KmsProto.EncryptResponse;
import io.davit.storage.encryption.kms.KmsProto.EncryptedObject;
import io.davit.storage.encryption.kms.KmsProto.StatusRequest;
import io.davit.storage.encryption.kms.KmsProto.StatusResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.UUID;

/**
 * The client of a KMS v2 plugin at a Unix domain socket.
 *
 * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/kms-provider/">Using a KMS provider for data encryption</a>
 */
final class KmsPluginClient implements AutoCloseable {

    static final String SERVICE_NAME = "v2.KeyManagementService";

    private final Path socket;
    private final Duration timeout;
    private final ManagedChannel channel;

    KmsPluginClient(Path socket, Duration timeout) {
        this.socket = socket;
        this.timeout = timeout;
        this.channel = GrpcChannels.openLocal(UnixDomainSocketAddress.of(socket));
    }

    /** Returns the ID of the plugin's current key. */
    String fetchKeyId() throws GeneralSecurityException {
        StatusResponse status = call("Status", StatusRequest.getDefaultInstance(), StatusResponse.getDefaultInstance());
        if (!status.getHealthz().equals("ok")) {
            throw new GeneralSecurityException("the KMS plugin at " + socket + " is unhealthy: " + status.getHealthz());
        }
        return status.getKeyId();
    }

    /** Encrypts a data encryption key (DEK). */
    EncryptResponse encrypt(byte[] key) throws GeneralSecurityException {
        var request = EncryptRequest.newBuilder()
                .setPlaintext(ByteString.copyFrom(key))
                .setUid(UUID.randomUUID().toString());
        return call("Encrypt", request.build(), EncryptResponse.getDefaultInstance());
    }

    /** Decrypts the DEK of a stored value. */
    byte[] decrypt(EncryptedObject object) throws GeneralSecurityException {
        DecryptRequest request = DecryptRequest.newBuilder()
                .setCiphertext(object.getEncryptedDekSource())
                .setUid(UUID.randomUUID().toString())
                .setKeyId(object.getKeyId())
                .putAllAnnotations(object.getAnnotationsMap())
                .build();
        return call("Decrypt", request, DecryptResponse.getDefaultInstance())
                .getPlaintext()
                .toByteArray();
    }

    @Override
    public void close() {
        channel.shutdown();
    }

    private <R extends Message> R call(String name, Message request, R responseType) throws GeneralSecurityException {
        if (!Files.exists(socket)) {
            throw new GeneralSecurityException("no KMS plugin is listening at " + socket + ": start it");
        }
        try {
            var method = GrpcCalls.methodDescriptor(SERVICE_NAME + "/" + name, request, responseType);
            return GrpcCalls.call(channel, method, request, CallOptions.DEFAULT, timeout);
        } catch (StatusRuntimeException e) {
            Status status = e.getStatus();
            throw new GeneralSecurityException(
                    "the KMS plugin at " + socket + " responded with " + status.getCode()
                            + (status.getDescription() == null ? "" : ": " + status.getDescription()),
                    e);
        }
    }
}
