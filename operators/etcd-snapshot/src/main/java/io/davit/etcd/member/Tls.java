package io.davit.etcd.member;

import io.davit.etcd.member.EtcdException.Reason;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;

/**
 * Whom to trust, and who we are.
 *
 * @param authority that the members' certificates are from
 * @param user whose certificate etcd is shown, if it asks for one
 */
public record Tls(byte[] authority, Optional<Credential> user) {

    /**
     * Reads what etcd's own tools take as files: all in PEM.
     *
     * @param certificate empty for nobody's
     */
    public static Tls of(byte[] authority, byte[] certificate, byte[] key) {
        try {
            Pem.certificates(authority);
            return new Tls(
                    authority,
                    certificate.length == 0 ? Optional.empty() : Optional.of(Credential.fromPem(certificate, key)));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new EtcdException(Reason.InvalidCertificate, "invalid etcd certificates: " + e.getMessage(), e);
        }
    }

    ChannelCredentials credentials() {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
        try {
            tls.trustManager(new ByteArrayInputStream(authority));
            if (user.isPresent()) {
                tls.keyManager(
                        new ByteArrayInputStream(user.get().certificatePem().getBytes(StandardCharsets.US_ASCII)),
                        new ByteArrayInputStream(user.get().keyPem().getBytes(StandardCharsets.US_ASCII)));
            }
            return tls.build();
        } catch (IOException e) {
            throw new EtcdException(Reason.InvalidCertificate, "invalid etcd certificates: " + e.getMessage(), e);
        }
    }
}
