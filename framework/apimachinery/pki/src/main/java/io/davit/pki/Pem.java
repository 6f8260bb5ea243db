package io.davit.pki;

import io.davit.model.x509.CertificateParser;
import io.davit.model.x509.PrivateKeyParser;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads and writes certificates and private keys as PEM (RFC 7468).
 *
 * <p>Reading uses only the JDK, so that a start with existing certificates never loads BouncyCastle.
 */
public final class Pem {

    private static final Base64.Encoder BASE64_ENCODER = Base64.getMimeEncoder(64, new byte[] {'\n'});
    private static final String PKCS8_KEY_LABEL = "PRIVATE KEY";
    private static final String RSA_KEY_LABEL = "RSA PRIVATE KEY";
    private static final String PUBLIC_KEY_LABEL = "PUBLIC KEY";

    private Pem() {}

    /** Encodes the certificates as one PEM string, in order. */
    public static String certificates(Collection<X509Certificate> chain) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : chain) {
            try {
                text.append(encodeBlock("CERTIFICATE", certificate.getEncoded()));
            } catch (CertificateEncodingException e) {
                throw new IllegalArgumentException("cannot encode the certificate", e);
            }
        }
        return text.toString();
    }

    static String encodePrivateKey(PrivateKey key) {
        return encodeBlock(PKCS8_KEY_LABEL, key.getEncoded());
    }

    /** Encodes a private key, using PKCS #1 for RSA because some client libraries support no other format. */
    static String encodeClientKey(PrivateKey key) {
        return key.getAlgorithm().equals("RSA")
                ? encodeBlock(RSA_KEY_LABEL, RsaKey.toPkcs1(key))
                : encodePrivateKey(key);
    }

    /** Parses all certificates in PEM data, which must contain at least one. */
    public static List<X509Certificate> certificates(byte[] text) throws GeneralSecurityException {
        List<X509Certificate> certificates = CertificateParser.parse(text);
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("no PEM certificate found");
        }
        return certificates;
    }

    static PrivateKey decodePrivateKey(byte[] text) throws GeneralSecurityException {
        return PrivateKeyParser.parse(text);
    }

    static String encodePublicKeys(Collection<RSAPublicKey> keys) {
        return keys.stream()
                .map(key -> encodeBlock(PUBLIC_KEY_LABEL, key.getEncoded()))
                .collect(Collectors.joining());
    }

    static List<RSAPublicKey> decodePublicKeys(byte[] text) throws GeneralSecurityException {
        List<RSAPublicKey> keys = new ArrayList<>();
        String end = "-----END " + PUBLIC_KEY_LABEL + "-----";
        for (String part : new String(text, StandardCharsets.US_ASCII).split(end, -1)) {
            Optional<byte[]> encoded = decodeBlock(PUBLIC_KEY_LABEL, part + end);
            if (encoded.isPresent()) {
                keys.add((RSAPublicKey)
                        KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded.get())));
            }
        }
        return List.copyOf(keys);
    }

    private static Optional<byte[]> decodeBlock(String label, String pem) {
        String start = "-----BEGIN " + label + "-----";
        int from = pem.indexOf(start);
        int to = pem.indexOf("-----END " + label + "-----");
        return from < 0 || to < from
                ? Optional.empty()
                : Optional.of(Base64.getMimeDecoder().decode(pem.substring(from + start.length(), to)));
    }

    private static String encodeBlock(String label, byte[] encoded) {
        return "-----BEGIN " + label + "-----\n" + BASE64_ENCODER.encodeToString(encoded) + "\n-----END " + label
                + "-----\n";
    }
}
