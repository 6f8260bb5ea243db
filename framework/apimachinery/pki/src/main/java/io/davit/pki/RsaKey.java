package io.davit.pki;

import java.security.PrivateKey;
import java.util.Arrays;

/**
 * Converts RSA keys of at least 1024 bits from PKCS #8 to PKCS #1, which lacks its header.
 *
 * <p>It avoids loading BouncyCastle, because every start writes a kubeconfig.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8017#appendix-A.1.2">RFC 8017</a>
 */
final class RsaKey {

    /** The length of the sequence's header, the version, the algorithm and the octet string's header. */
    private static final int PKCS8_HEADER_LENGTH = 4 + 3 + 15 + 4;

    private RsaKey() {}

    static byte[] toPkcs1(PrivateKey key) {
        byte[] encoded = key.getEncoded();
        return Arrays.copyOfRange(encoded, PKCS8_HEADER_LENGTH, encoded.length);
    }
}
