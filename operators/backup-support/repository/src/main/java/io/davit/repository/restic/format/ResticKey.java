package io.davit.repository.restic.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.json.Json;
import io.davit.repository.transfer.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import tools.jackson.databind.node.ObjectNode;

/** Encrypts with AES-256-CTR and authenticates with Poly1305-AES. Thread-safe. */
public final class ResticKey {

    public static final int KEY_LENGTH_BYTES = 64;
    public static final int NONCE_LENGTH = 16;
    public static final int SALT_LENGTH = 64;

    private static final int MAC_LENGTH = 16;
    static final int OVERHEAD_BYTES = NONCE_LENGTH + MAC_LENGTH;

    /** Passwords are 256 random bits, so a higher cost would only slow every transfer. */
    private static final int SCRYPT_COST = 1024;

    private static final int SCRYPT_BLOCK_SIZE = 8;

    /** The JVM uses the CPU's AES instructions only after many calls. */
    private static final int SLICE_SIZE = 4 << 10;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] encryptionKey;
    private final byte[] macK;
    private final byte[] macR;

    public ResticKey(byte[] key) {
        this.encryptionKey = Arrays.copyOfRange(key, 0, 32);
        this.macK = Arrays.copyOfRange(key, 32, 48);
        this.macR = Arrays.copyOfRange(key, 48, KEY_LENGTH_BYTES);
    }

    /** Returns the key file with which a password unlocks this key. The same arguments give the same file. */
    public byte[] createKeyFile(String password, byte[] salt) {
        ObjectNode master = Json.object().put("encrypt", encryptionKey);
        master.putObject("mac").put("k", macK).put("r", macR);
        ResticKey wrapping = new ResticKey(
                SCrypt.generate(password.getBytes(UTF_8), salt, SCRYPT_COST, SCRYPT_BLOCK_SIZE, 1, KEY_LENGTH_BYTES));
        return Json.bytes(Json.object()
                .put("username", "davit")
                .put("kdf", "scrypt")
                .put("N", SCRYPT_COST)
                .put("r", SCRYPT_BLOCK_SIZE)
                .put("p", 1)
                .put("salt", salt)
                .put("data", wrapping.encrypt(Json.bytes(master), Arrays.copyOf(salt, NONCE_LENGTH))));
    }

    public byte[] encrypt(byte[] plain) {
        byte[] nonce = new byte[NONCE_LENGTH];
        RANDOM.nextBytes(nonce);
        return encrypt(plain, nonce);
    }

    /** @param nonce must never be used for other content */
    public byte[] encrypt(byte[] plain, byte[] nonce) {
        byte[] sealed = Arrays.copyOf(nonce, plain.length + OVERHEAD_BYTES);
        applyKeyStream(initCipher(nonce), plain, 0, sealed, NONCE_LENGTH, plain.length);
        System.arraycopy(computeMac(sealed), 0, sealed, sealed.length - MAC_LENGTH, MAC_LENGTH);
        return sealed;
    }

    public byte[] decrypt(byte[] sealed) {
        if (sealed.length < OVERHEAD_BYTES
                || !MessageDigest.isEqual(
                        computeMac(sealed), Arrays.copyOfRange(sealed, sealed.length - MAC_LENGTH, sealed.length))) {
            throw macMismatchException();
        }
        byte[] plain = new byte[sealed.length - OVERHEAD_BYTES];
        applyKeyStream(initCipher(sealed), sealed, NONCE_LENGTH, plain, 0, plain.length);
        return plain;
    }

    /** Decrypts the next bytes of a stream, which stays open. They are authentic only once the last one has been read. */
    InputStream decrypt(InputStream sealed, int sealedLength) throws IOException {
        byte[] nonce = sealed.readNBytes(NONCE_LENGTH);
        if (nonce.length < NONCE_LENGTH) {
            throw macMismatchException();
        }
        Cipher cipher = initCipher(nonce);
        Poly1305 mac = startMac(nonce);
        return new BulkInputStream() {
            private final byte[] buffer = new byte[4 * SLICE_SIZE];
            private int remaining = sealedLength - OVERHEAD_BYTES;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (remaining == 0) {
                    return -1;
                }
                int count = sealed.readNBytes(buffer, 0, Math.min(buffer.length, Math.min(length, remaining)));
                mac.update(buffer, 0, count);
                remaining -= count;
                if (count == 0
                        || (remaining == 0 && !MessageDigest.isEqual(finishMac(mac), sealed.readNBytes(MAC_LENGTH)))) {
                    throw macMismatchException();
                }
                applyKeyStream(cipher, buffer, 0, into, offset, count);
                return count;
            }
        };
    }

    private static FormatException macMismatchException() {
        return new FormatException("its authentication code does not match");
    }

    private Cipher initCipher(byte[] nonce) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(
                    Cipher.ENCRYPT_MODE,
                    new SecretKeySpec(encryptionKey, "AES"),
                    new IvParameterSpec(nonce, 0, NONCE_LENGTH));
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void applyKeyStream(Cipher cipher, byte[] in, int from, byte[] out, int to, int length) {
        try {
            for (int done = 0; done < length; done += SLICE_SIZE) {
                cipher.update(in, from + done, Math.min(SLICE_SIZE, length - done), out, to + done);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private byte[] computeMac(byte[] sealed) {
        Poly1305 mac = startMac(sealed);
        mac.update(sealed, NONCE_LENGTH, sealed.length - OVERHEAD_BYTES);
        return finishMac(mac);
    }

    private Poly1305 startMac(byte[] nonce) {
        Poly1305 mac = new Poly1305(AESEngine.newInstance());
        byte[] key = ByteBuffer.allocate(macR.length + macK.length)
                .put(macR)
                .put(macK)
                .array();
        mac.init(new ParametersWithIV(new KeyParameter(key), nonce, 0, NONCE_LENGTH));
        return mac;
    }

    private static byte[] finishMac(Poly1305 mac) {
        byte[] code = new byte[MAC_LENGTH];
        mac.doFinal(code, 0);
        return code;
    }
}
