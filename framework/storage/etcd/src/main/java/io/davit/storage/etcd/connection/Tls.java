package io.davit.storage.etcd.connection;

import io.davit.pki.Authorities;
import io.davit.pki.Credential;
import io.davit.pki.Pem;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates TLS credentials for etcd from certificate files, which may be rotated at any time. */
public final class Tls {

    private Tls() {}

    /**
     * @param caFile the CA bundle; null for the JDK's trust store
     * @param certificate the client certificate; null for none
     * @param key the private key of the client certificate
     * @throws io.davit.storage.StoreException if a file cannot be used
     */
    public static ChannelCredentials of(@Nullable Path caFile, @Nullable Path certificate, @Nullable Path key) {
        return of(
                caFile == null
                        ? null
                        : new ReloadingFiles<>(
                                List.of(caFile),
                                () -> Authorities.trusting(Pem.certificates(Files.readAllBytes(caFile)))),
                certificate == null || key == null
                        ? null
                        : new ReloadingFiles<>(
                                List.of(certificate, key),
                                () -> Credential.fromPem(Files.readAllBytes(certificate), Files.readAllBytes(key))));
    }

    /**
     * Returns credentials that call the suppliers at each handshake.
     *
     * @param trust null for the JDK's trust store
     * @param client null for no client certificate
     */
    public static ChannelCredentials of(
            @Nullable Supplier<X509ExtendedTrustManager> trust, @Nullable Supplier<Credential> client) {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder();
        if (trust != null) {
            tls.trustManager(new ReloadingTrustManager(trust));
        }
        if (client != null) {
            tls.keyManager(new ReloadingKeyManager(client));
        }
        return tls.build();
    }
}
