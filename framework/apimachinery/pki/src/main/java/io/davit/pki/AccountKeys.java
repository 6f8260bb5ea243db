package io.davit.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The RSA keys for service account tokens. The newest key signs, and older keys still verify.
 *
 * <p>They are stored as {@code sa.key} and {@code sa.pub}, as in kubeadm. Deleting {@code sa.key} generates a new key;
 * tokens of the old one stay valid until its entry in {@code sa.pub} is removed.
 *
 * <p>The first key is generated lazily for the first token, which takes a moment.
 */
public final class AccountKeys {

    private static final String PRIVATE_KEY_FILE = "sa.key";
    private static final String PUBLIC_KEY_FILE = "sa.pub";
    private static final FileTime MISSING_FILE_TIME = FileTime.fromMillis(0);

    private final @Nullable Path directory;
    private @Nullable RSAPrivateCrtKey signingKey;
    private @Nullable List<RSAPublicKey> trustedKeys;

    /** The modification times of the loaded files. */
    private List<FileTime> modifiedTimes = List.of();

    private AccountKeys(@Nullable Path directory) {
        this.directory = directory;
    }

    static AccountKeys inDirectory(Path directory) {
        return new AccountKeys(directory);
    }

    static AccountKeys inMemory() {
        return new AccountKeys(null);
    }

    static AccountKeys inMemory(byte[] signingPem, byte[] trustedPem) throws GeneralSecurityException {
        AccountKeys keys = inMemory();
        keys.signingKey = parseSigningKey(signingPem);
        keys.trustedKeys = Pem.decodePublicKeys(trustedPem);
        keys.modifiedTimes = keys.readModifiedTimes();
        return keys;
    }

    /** Returns the current signing key. */
    public synchronized RSAPrivateCrtKey signing() {
        List<RSAPublicKey> currentKeys = trusted();
        return signingKey == null ? replaceSigningKey(currentKeys) : signingKey;
    }

    /** Rotates the signing key. */
    synchronized void rotate() {
        replaceSigningKey(trusted());
    }

    /** Verifiers must know a key before it signs a token, so the public key is written first. */
    private RSAPrivateCrtKey replaceSigningKey(List<RSAPublicKey> currentKeys) {
        RSAPrivateCrtKey created =
                (RSAPrivateCrtKey) CertificateAuthority.newRsaKeyPair().getPrivate();
        addTrustedKey(created, currentKeys);
        writeFile(PRIVATE_KEY_FILE, Pem.encodePrivateKey(created));
        signingKey = created;
        modifiedTimes = readModifiedTimes();
        return created;
    }

    /**
     * Reloads the keys if the files have changed.
     *
     * @throws PkiException if they cannot be read, in which case nothing has changed
     */
    public synchronized void takeOver() {
        if (trustedKeys == null || modifiedTimes.equals(readModifiedTimes())) {
            return;
        }
        AccountKeys keys = new AccountKeys(directory);
        trustedKeys = keys.trusted();
        signingKey = keys.signingKey;
        modifiedTimes = keys.modifiedTimes;
    }

    private List<FileTime> readModifiedTimes() {
        List<FileTime> times = new ArrayList<>();
        for (String name : List.of(PRIVATE_KEY_FILE, PUBLIC_KEY_FILE)) {
            try {
                times.add(directory == null ? MISSING_FILE_TIME : Files.getLastModifiedTime(directory.resolve(name)));
            } catch (IOException missing) {
                times.add(MISSING_FILE_TIME);
            }
        }
        return times;
    }

    /** Returns the verification keys, newest first. Empty until the first key is generated. */
    public synchronized List<RSAPublicKey> trusted() {
        if (trustedKeys == null) {
            modifiedTimes = readModifiedTimes();
            List<RSAPublicKey> currentKeys = readFile(PUBLIC_KEY_FILE, Pem::decodePublicKeys);
            trustedKeys = currentKeys == null ? List.of() : currentKeys;
            signingKey = readFile(PRIVATE_KEY_FILE, AccountKeys::parseSigningKey);
            if (signingKey != null) {
                addTrustedKey(signingKey, trustedKeys);
            }
        }
        return trustedKeys;
    }

    /** Returns the fingerprint of the signing key. */
    public String fingerprint() {
        return fingerprint(publicOf(signing()));
    }

    /** Returns whether the key with this {@linkplain #fingerprint fingerprint} is a verification key. */
    public boolean trusts(String fingerprint) {
        return trusted().stream().anyMatch(key -> fingerprint(key).equals(fingerprint));
    }

    private static String fingerprint(RSAPublicKey key) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private void addTrustedKey(RSAPrivateCrtKey key, List<RSAPublicKey> currentKeys) {
        RSAPublicKey publicKey = publicOf(key);
        if (!currentKeys.contains(publicKey)) {
            List<RSAPublicKey> all = new ArrayList<>(currentKeys);
            all.addFirst(publicKey);
            writeFile(PUBLIC_KEY_FILE, Pem.encodePublicKeys(all));
            trustedKeys = List.copyOf(all);
        }
    }

    public static RSAPublicKey publicOf(RSAPrivateCrtKey key) {
        try {
            return (RSAPublicKey) KeyFactory.getInstance("RSA")
                    .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive the RSA public key", e);
        }
    }

    private static RSAPrivateCrtKey parseSigningKey(byte[] pem) throws GeneralSecurityException {
        if (Pem.decodePrivateKey(pem) instanceof RSAPrivateCrtKey rsa) {
            return rsa;
        }
        throw new GeneralSecurityException("not an RSA key");
    }

    private interface Parser<T> {
        T parse(byte[] pem) throws GeneralSecurityException;
    }

    private <T> @Nullable T readFile(String name, Parser<T> parser) {
        if (directory == null || !Files.exists(directory.resolve(name))) {
            return null;
        }
        Path file = directory.resolve(name);
        try {
            return parser.parse(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new PkiException("cannot read " + file + ": " + PrivateFiles.describe(e), e);
        } catch (GeneralSecurityException e) {
            throw new PkiException(
                    file
                            + " does not contain a PEM-encoded RSA key: restore it, or delete it to generate a new one, which invalidates all service account tokens");
        }
    }

    private void writeFile(String name, String pem) {
        if (directory == null) {
            return;
        }
        try {
            PrivateFiles.replace(directory.resolve(name), pem);
        } catch (IOException e) {
            throw new PkiException("cannot write " + directory.resolve(name) + ": " + PrivateFiles.describe(e), e);
        }
    }
}
