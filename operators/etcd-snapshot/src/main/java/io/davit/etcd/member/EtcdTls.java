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
 * The TLS settings of an etcd client.
 *
 * @param caData the CA that issued the members' certificates
 * @param clientCertificate the client certificate, if etcd requests one
 */
public record EtcdTls(byte[] caData, Optional<Credential> clientCertificate) {

    /**
     * Parses the PEM files that etcd's tools accept.
     *
     * @param certificate empty for no client certificate
     */
    public static EtcdTls fromPem(byte[] caData, byte[] certificate, byte[] key) {
        try {
            Pem.certificates(caData);
            return new EtcdTls(
                    caData,
                    certificate.length == 0 ? Optional.empty() : Optional.of(Credential.fromPem(certificate, key)));
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new EtcdException(Reason.InvalidCertificate, "invalid etcd certificates: " + e.getMessage(), e);
        }
    }

    ChannelCredentials toChannelCredentials() {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
        try {
            tls.trustManager(new ByteArrayInputStream(caData));
            if (clientCertificate.isPresent()) {
                tls.keyManager(
                        new ByteArrayInputStream(
                                clientCertificate.get().certificatePem().getBytes(StandardCharsets.US_ASCII)),
                        new ByteArrayInputStream(
                                clientCertificate.get().keyPem().getBytes(StandardCharsets.US_ASCII)));
            }
            return tls.build();
        } catch (IOException e) {
            throw new EtcdException(Reason.InvalidCertificate, "invalid etcd certificates: " + e.getMessage(), e);
        }
    }
}
