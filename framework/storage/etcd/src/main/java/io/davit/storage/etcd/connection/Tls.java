package io.davit.storage.etcd.connection;

import io.davit.pki.Authorities;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** TLS to etcd with certificates from files, which may be renewed at any time. */
public final class Tls {

    private Tls() {}

    /**
     * @param authorities whom to trust; null for those that the JDK trusts
     * @param certificate what to show; null for nothing
     * @param key of the certificate
     * @throws io.davit.storage.StoreException when a file cannot be used
     */
    public static ChannelCredentials of(@Nullable Path authorities, @Nullable Path certificate, @Nullable Path key) {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
        if (authorities != null) {
            tls.trustManager(new TheirAuthorities(new FromFiles<>(
                    List.of(authorities),
                    () -> Authorities.trusting(Pem.certificates(Files.readAllBytes(authorities))))));
        }
        if (certificate != null && key != null) {
            tls.keyManager(new OurCertificate(new FromFiles<>(
                    List.of(certificate, key),
                    () -> Credential.fromPem(Files.readAllBytes(certificate), Files.readAllBytes(key)))));
        }
        return tls.build();
    }
}
