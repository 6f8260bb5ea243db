package io.davit.storage.encryption.provider;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * The {@code secretbox} provider: XSalsa20 with Poly1305. The output is a random 24-byte nonce, the tag, then the
 * ciphertext.
 *
 * @see <a href="https://nacl.cr.yp.to/secretbox.html">NaCl's secret-key authenticated encryption</a>
 */
final class SecretboxProvider implements Provider {

    private static final int NONCE_LENGTH = 24;
    private static final int TAG_LENGTH = 16;

    /** The length of the Poly1305 key, which is taken from the start of the key stream. */
    private static final int MAC_KEY_LENGTH = 32;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] prefix;
    private final byte[] key;

    SecretboxProvider(byte[] prefix, byte[] key) {
        this.prefix = prefix;
        this.key = key;
    }

    @Override
    public byte[] prefix() {
        return prefix;
    }

    @Override
    public byte[] encrypt(byte[] associatedData, byte[] value) {
        byte[] nonce = new byte[NONCE_LENGTH];
        RANDOM.nextBytes(nonce);
        int tag = prefix.length + NONCE_LENGTH;
        int content = tag + TAG_LENGTH;
        byte[] stored = Arrays.copyOf(prefix, content + value.length);
        System.arraycopy(nonce, 0, stored, prefix.length, NONCE_LENGTH);
        XSalsa20Engine stream = newCipher(nonce);
        Poly1305 mac = newMac(stream);
        stream.processBytes(value, 0, value.length, stored, content);
        mac.update(stored, content, value.length);
        mac.doFinal(stored, tag);
        return stored;
    }

    @Override
    public byte[] decrypt(byte[] associatedData, byte[] stored) throws GeneralSecurityException {
        int tag = prefix.length + NONCE_LENGTH;
        int content = tag + TAG_LENGTH;
        if (stored.length < content) {
            throw new GeneralSecurityException("the stored data is too short");
        }
        XSalsa20Engine stream = newCipher(Arrays.copyOfRange(stored, prefix.length, tag));
        Poly1305 mac = newMac(stream);
        mac.update(stored, content, stored.length - content);
        byte[] expected = new byte[TAG_LENGTH];
        mac.doFinal(expected, 0);
        if (!MessageDigest.isEqual(expected, Arrays.copyOfRange(stored, tag, content))) {
            throw new GeneralSecurityException("message authentication failed");
        }
        byte[] value = new byte[stored.length - content];
        stream.processBytes(stored, content, value.length, value, 0);
        return value;
    }

    private XSalsa20Engine newCipher(byte[] nonce) {
        XSalsa20Engine stream = new XSalsa20Engine();
        stream.init(true, new ParametersWithIV(new KeyParameter(key), nonce));
        return stream;
    }

    private static Poly1305 newMac(XSalsa20Engine stream) {
        byte[] tagKey = new byte[MAC_KEY_LENGTH];
        stream.processBytes(tagKey, 0, MAC_KEY_LENGTH, tagKey, 0);
        Poly1305 mac = new Poly1305();
        mac.init(new KeyParameter(tagKey));
        return mac;
    }
}
