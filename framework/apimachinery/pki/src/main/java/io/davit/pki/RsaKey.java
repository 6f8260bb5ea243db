package io.davit.pki;

import java.nio.ByteBuffer;
import java.security.PrivateKey;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Converts RSA keys of at least 1024 bits between PKCS #1 and PKCS #8, which wraps the former in a header.
 *
 * <p>It avoids loading BouncyCastle, because every start writes a kubeconfig.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc8017#appendix-A.1.2">RFC 8017</a>
 */
final class RsaKey {

    private static final byte[] PKCS8_HEADER =
            HexFormat.of().parseHex("30820000" + "020100" + "300d06092a864886f70d0101010500" + "04820000");

    private static final int TOTAL_LENGTH_OFFSET = 2;
    private static final int KEY_LENGTH_OFFSET = PKCS8_HEADER.length - 2;

    private RsaKey() {}

    static byte[] toPkcs1(PrivateKey key) {
        byte[] encoded = key.getEncoded();
        return Arrays.copyOfRange(encoded, PKCS8_HEADER.length, encoded.length);
    }

    static byte[] toPkcs8(byte[] key) {
        return ByteBuffer.allocate(PKCS8_HEADER.length + key.length)
                .put(PKCS8_HEADER)
                .put(key)
                .putShort(TOTAL_LENGTH_OFFSET, (short)
                        (PKCS8_HEADER.length + key.length - TOTAL_LENGTH_OFFSET - Short.BYTES))
                .putShort(KEY_LENGTH_OFFSET, (short) key.length)
                .array();
    }
}
