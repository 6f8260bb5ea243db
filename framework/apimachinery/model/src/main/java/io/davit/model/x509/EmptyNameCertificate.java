package io.davit.model.x509;

import java.security.cert.CertificateException;
import javax.security.auth.x500.X500Principal;

/** A certificate that the JDK rejects only for its empty issuer or subject, with its original names and encoding. */
@SuppressWarnings("serial") // Certificate.writeReplace serializes only the encoding.
final class EmptyNameCertificate extends RenamedCertificate {

    private final X500Principal issuer;
    private final X500Principal subject;

    EmptyNameCertificate(CertificateEncoding original) throws CertificateException {
        super(original);
        this.issuer = original.issuer();
        this.subject = original.subject();
    }

    @Override
    public byte[] getEncoded() {
        return original.certificate().encoded();
    }

    @Override
    public byte[] getTBSCertificate() {
        return original.signedPart().encoded();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return issuer;
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return subject;
    }

    @Override
    public String toString() {
        return "Certificate[subject=%s, issuer=%s, serial=%x]".formatted(subject, issuer, getSerialNumber());
    }
}
