package io.davit.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Locale;

/** Generates random secrets and the digests under which they are stored. */
final class RandomSecrets {

    /** Crockford's Base32, which has no letters that look like digits. */
    private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

    private static final SecureRandom RANDOM = new SecureRandom();

    private RandomSecrets() {}

    /** Returns a random 200-bit token. */
    static String newToken() {
        return randomString(40);
    }

    /** Returns a random 80-bit code, grouped for readability. */
    static String newSignInCode() {
        return String.join("-", randomString(4), randomString(4), randomString(4), randomString(4));
    }

    /** Normalizes a code as typed by a user. */
    static String normalizeSignInCode(String code) {
        return code.toUpperCase(Locale.ROOT)
                .replace("-", "")
                .replace(" ", "")
                .replace('O', '0')
                .replace('I', '1')
                .replace('L', '1');
    }

    static String sha256Hex(String secret) {
        return sha256Hex(secret.getBytes(UTF_8));
    }

    static String sha256Hex(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String randomString(int length) {
        StringBuilder text = new StringBuilder(length);
        RANDOM.ints(length, 0, ALPHABET.length()).forEach(at -> text.append(ALPHABET.charAt(at)));
        return text.toString();
    }
}
