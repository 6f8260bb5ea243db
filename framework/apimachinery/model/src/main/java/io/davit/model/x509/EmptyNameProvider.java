package io.davit.model.x509;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a TLS handshake parse a peer's certificate that has an empty issuer or subject. The JDK uses the JVM's preferred
 * {@link CertificateFactory} for that, which no {@code SSLContext} can replace.
 *
 * <p>The provider has no other service, and gives no trust: the JDK's own trust managers still reject such a certificate
 * unless their trust store has that very certificate.
 *
 * <p>Go accepts such a certificate, and cert-manager issues one for kubebuilder's scaffold. BouncyCastle rejects it as
 * the JDK does.
 */
@SuppressWarnings("serial") // It is never serialized.
public final class EmptyNameProvider extends Provider {

    private static final String NAME = "DavitEmptyNames";
    private static final String TYPE = "X.509";

    private EmptyNameProvider(Provider preferred) {
        super(NAME, "1", "Parses X.509 certificates with an empty issuer or subject");
        String className = EmptyNameCertificateFactory.class.getName();
        putService(new Service(this, "CertificateFactory", TYPE, className, List.of("X509"), Map.of()) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                try {
                    return new EmptyNameCertificateFactory(CertificateFactory.getInstance(TYPE, preferred));
                } catch (CertificateException e) {
                    throw new NoSuchAlgorithmException(e);
                }
            }
        });
    }

    /**
     * Registers the provider, unless it is registered. This affects the whole JVM, so call it when a server or a command
     * starts, and not for each client.
     */
    public static synchronized void register() {
        try {
            Provider preferred = CertificateFactory.getInstance(TYPE).getProvider();
            if (!preferred.getName().equals(NAME)) {
                Security.insertProviderAt(new EmptyNameProvider(preferred), 1);
            }
        } catch (CertificateException e) {
            throw new IllegalStateException("this JVM cannot parse X.509 certificates", e);
        }
    }
}
