package io.davit.pki;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;

/**
 * Handles EC private keys in the SEC 1 format that OpenSSL and cfssl write, which is PKCS #8 without its header.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc5915#section-3">RFC 5915</a>
 */
final class EcKey {

    private static final int SEQUENCE_TAG = 0x30;
    private static final int INTEGER_TAG = 0x02;
    private static final int OCTET_STRING_TAG = 0x04;
    private static final int PARAMETERS_TAG = 0xa0;
    private static final byte[] EC_PUBLIC_KEY_OID = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final byte[] PKCS8_VERSION_DER = HexFormat.of().parseHex("020100");

    private EcKey() {}

    static byte[] toPkcs8(byte[] key) throws GeneralSecurityException {
        try {
            ByteBuffer parts = ByteBuffer.wrap(readElement(ByteBuffer.wrap(key), SEQUENCE_TAG));
            readElement(parts, INTEGER_TAG);
            readElement(parts, OCTET_STRING_TAG);
            byte[] curve = readElement(parts, PARAMETERS_TAG);
            return encodeElement(
                    SEQUENCE_TAG,
                    PKCS8_VERSION_DER,
                    encodeElement(SEQUENCE_TAG, EC_PUBLIC_KEY_OID, curve),
                    encodeElement(OCTET_STRING_TAG, key));
        } catch (BufferUnderflowException e) {
            throw new GeneralSecurityException("the EC private key is truncated", e);
        }
    }

    private static byte[] readElement(ByteBuffer buffer, int tag) throws GeneralSecurityException {
        if ((buffer.get() & 0xff) != tag) {
            throw new GeneralSecurityException("the EC private key does not name its curve");
        }
        int length = buffer.get() & 0xff;
        if (length > 0x82) {
            throw new GeneralSecurityException("the EC private key is too long");
        }
        if (length > 0x80) {
            int bytes = length - 0x80;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = (length << 8) | (buffer.get() & 0xff);
            }
        }
        if (length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] content = new byte[length];
        buffer.get(content);
        return content;
    }

    private static byte[] encodeElement(int tag, byte[]... contents) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] content : contents) {
            all.writeBytes(content);
        }
        int length = all.size();
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        part.write(tag);
        if (length >= 0x100) {
            part.write(0x82);
            part.write(length >> 8);
        } else if (length >= 0x80) {
            part.write(0x81);
        }
        part.write(length);
        part.writeBytes(all.toByteArray());
        return part.toByteArray();
    }
}
