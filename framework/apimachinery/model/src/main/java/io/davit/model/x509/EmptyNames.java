package io.davit.model.x509;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Adapts certificates with an empty issuer or subject to those parts of the JDK that parse a certificate again without
 * asking a provider.
 */
public final class EmptyNames {

    private EmptyNames() {}

    /** Returns whether certificates whose issuer is this one have an empty name that the JDK rejects. */
    public static boolean inCertificatesIssuedBy(X509Certificate issuer) {
        return issuer.getSubjectX500Principal().getName().isEmpty();
    }

    /** Returns an equivalent certificate that the JDK's trust managers can validate, or use as a trust anchor. */
    public static X509Certificate forPathValidation(X509Certificate certificate) throws CertificateException {
        boolean isEmptyCa = certificate.getBasicConstraints() >= 0 && inCertificatesIssuedBy(certificate);
        return isEmptyCa || certificate instanceof EmptyNameCertificate
                ? new RenamedCertificate(new CertificateEncoding(DerElement.parse(certificate.getEncoded())))
                : certificate;
    }

    /**
     * Makes a server keep the session in its cache if the JDK could not restore the chain from a session ticket, which
     * would fail a TLS 1.2 handshake.
     */
    public static void keepOutOfSessionTickets(List<X509Certificate> chain, @Nullable SSLSession session) {
        if (session != null && chain.stream().anyMatch(EmptyNameCertificate.class::isInstance)) {
            // The JDK issues no ticket for a session that has a value.
            session.putValue(EmptyNames.class.getName(), true);
        }
    }
}
