package io.davit.model.x509;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Parses certificates as Go's {@code crypto/x509} does. Unlike the JDK, it accepts an empty issuer or subject, which a
 * self-signed certificate from cert-manager has by default, and skips other PEM blocks, such as a private key.
 */
public final class CertificateParser {

    private static final String PEM_HEADER = "-----BEGIN CERTIFICATE-----";
    private static final String PEM_FOOTER = "-----END CERTIFICATE-----";

    private CertificateParser() {}

    /** Returns the certificates in PEM or DER data, in order. */
    public static List<X509Certificate> parse(byte[] data) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        try {
            return factory.generateCertificates(new ByteArrayInputStream(data)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException rejection) {
            return parseRejected(data, factory, rejection);
        }
    }

    /**
     * Returns at least one certificate from data that the factory has rejected as a whole.
     *
     * @throws CertificateException the rejection, if a certificate has any other fault than an empty name
     */
    static List<X509Certificate> parseRejected(byte[] data, CertificateFactory factory, CertificateException rejection)
            throws CertificateException {
        try {
            List<X509Certificate> certificates = new ArrayList<>();
            for (byte[] der : splitIntoDer(data)) {
                certificates.add(parseDer(der, factory));
            }
            return List.copyOf(certificates);
        } catch (IllegalArgumentException malformed) {
            throw rejection;
        }
    }

    private static X509Certificate parseDer(byte[] der, CertificateFactory factory) throws CertificateException {
        try {
            return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der));
        } catch (CertificateException rejection) {
            CertificateEncoding encoding = new CertificateEncoding(DerElement.parse(der));
            if (!encoding.hasEmptyName()) {
                throw rejection;
            }
            return new EmptyNameCertificate(encoding);
        }
    }

    private static List<byte[]> splitIntoDer(byte[] data) {
        String text = new String(data, StandardCharsets.ISO_8859_1);
        int header = text.indexOf(PEM_HEADER);
        if (header < 0 || data[0] == DerElement.SEQUENCE) {
            return List.of(data);
        }
        List<byte[]> blocks = new ArrayList<>();
        while (header >= 0) {
            int footer = text.indexOf(PEM_FOOTER, header + PEM_HEADER.length());
            if (footer < 0) {
                throw new IllegalArgumentException("a PEM block is truncated");
            }
            blocks.add(Base64.getMimeDecoder().decode(text.substring(header + PEM_HEADER.length(), footer)));
            header = text.indexOf(PEM_HEADER, footer);
        }
        return blocks;
    }
}
