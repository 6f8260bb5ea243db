package io.davit.model.x509;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.security.cert.CRL;
import java.security.cert.CRLException;
import java.security.cert.CertPath;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateFactorySpi;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * Delegates everything, but parses a single certificate in memory again if the delegate rejects it. That is how the
 * JDK's TLS, Spring Boot and fabric8 read certificates.
 */
final class EmptyNameCertificateFactory extends CertificateFactorySpi {

    private final CertificateFactory delegate;

    EmptyNameCertificateFactory(CertificateFactory delegate) {
        this.delegate = delegate;
    }

    @Override
    public Certificate engineGenerateCertificate(InputStream in) throws CertificateException {
        if (!(in instanceof ByteArrayInputStream bytes)) {
            return delegate.generateCertificate(in);
        }
        int available = bytes.available();
        try {
            return delegate.generateCertificate(bytes);
        } catch (CertificateException rejection) {
            return CertificateParser.parseRejected(reread(bytes, available), delegate, rejection)
                    .getFirst();
        }
    }

    /** Returns what was consumed since the stream had that many bytes left. Setting a mark would move the caller's. */
    private static byte[] reread(ByteArrayInputStream in, int availableBefore) {
        byte[] consumed = new byte[availableBefore - in.available()];
        in.reset();
        in.skip(in.available() - availableBefore);
        in.readNBytes(consumed, 0, consumed.length);
        return consumed;
    }

    @Override
    public Collection<? extends Certificate> engineGenerateCertificates(InputStream in) throws CertificateException {
        return delegate.generateCertificates(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in) throws CertificateException {
        return delegate.generateCertPath(in);
    }

    @Override
    public CertPath engineGenerateCertPath(InputStream in, String encoding) throws CertificateException {
        return delegate.generateCertPath(in, encoding);
    }

    @Override
    public CertPath engineGenerateCertPath(List<? extends Certificate> certificates) throws CertificateException {
        return delegate.generateCertPath(certificates);
    }

    @Override
    public Iterator<String> engineGetCertPathEncodings() {
        return delegate.getCertPathEncodings();
    }

    @Override
    public CRL engineGenerateCRL(InputStream in) throws CRLException {
        return delegate.generateCRL(in);
    }

    @Override
    public Collection<? extends CRL> engineGenerateCRLs(InputStream in) throws CRLException {
        return delegate.generateCRLs(in);
    }
}
