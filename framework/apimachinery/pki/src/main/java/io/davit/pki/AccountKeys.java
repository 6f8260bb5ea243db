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
 * The RSA keys of service account tokens. One signs; tokens that older ones have signed are valid too.
 *
 * <p>In a directory they are {@code sa.key} and {@code sa.pub}, as kubeadm names them. Whoever deletes {@code sa.key} gets a new one, and the old
 * one's tokens stay valid until its part of {@code sa.pub} is deleted.
 *
 * <p>The first key is made when the first token needs it, which takes a moment.
 */
public final class AccountKeys {

    private static final String PRIVATE = "sa.key";
    private static final String PUBLIC = "sa.pub";
    private static final FileTime NEVER = FileTime.fromMillis(0);

    private final @Nullable Path directory;
    private @Nullable RSAPrivateCrtKey signing;
    private @Nullable List<RSAPublicKey> trusted;

    /** When the files were written that are in use. */
    private List<FileTime> written = List.of();

    private AccountKeys(@Nullable Path directory) {
        this.directory = directory;
    }

    static AccountKeys in(Path directory) {
        return new AccountKeys(directory);
    }

    static AccountKeys inMemory() {
        return new AccountKeys(null);
    }

    /** What signs new tokens. */
    public synchronized RSAPrivateCrtKey signing() {
        List<RSAPublicKey> known = trusted();
        return signing == null ? change(known) : signing;
    }

    /** Signs with a new key from now on. */
    synchronized void renew() {
        change(trusted());
    }

    /** All who verify tokens have to know a key before the first token is signed with it, so the public part is written first. */
    private RSAPrivateCrtKey change(List<RSAPublicKey> known) {
        RSAPrivateCrtKey made = (RSAPrivateCrtKey) Authority.newRsaKeyPair().getPrivate();
        trust(made, known);
        write(PRIVATE, Pem.key(made));
        signing = made;
        written = written();
        return made;
    }

    /**
     * Uses what somebody has put into the directory since.
     *
     * @throws PkiException when it cannot be read; then everything is as before
     */
    public synchronized void takeOver() {
        if (trusted == null || written.equals(written())) {
            return;
        }
        AccountKeys found = new AccountKeys(directory);
        trusted = found.trusted();
        signing = found.signing;
        written = found.written;
    }

    private List<FileTime> written() {
        List<FileTime> times = new ArrayList<>();
        for (String name : List.of(PRIVATE, PUBLIC)) {
            try {
                times.add(directory == null ? NEVER : Files.getLastModifiedTime(directory.resolve(name)));
            } catch (IOException missing) {
                times.add(NEVER);
            }
        }
        return times;
    }

    /** What tokens may have been signed with; the newest first. It is empty while there has never been one. */
    public synchronized List<RSAPublicKey> trusted() {
        if (trusted == null) {
            written = written();
            List<RSAPublicKey> known = read(PUBLIC, Pem::publicKeys);
            trusted = known == null ? List.of() : known;
            signing = read(PRIVATE, AccountKeys::signing);
            if (signing != null) {
                trust(signing, trusted);
            }
        }
        return trusted;
    }

    /** Names the key that signs new tokens, without telling it. */
    public String fingerprint() {
        return fingerprint(publicOf(signing()));
    }

    /** Whether tokens are known that were signed with the key of this {@linkplain #fingerprint name}. */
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

    private void trust(RSAPrivateCrtKey key, List<RSAPublicKey> known) {
        RSAPublicKey its = publicOf(key);
        if (!known.contains(its)) {
            List<RSAPublicKey> all = new ArrayList<>(known);
            all.addFirst(its);
            write(PUBLIC, Pem.publicKeys(all));
            trusted = List.copyOf(all);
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

    private static RSAPrivateCrtKey signing(byte[] text) throws GeneralSecurityException {
        if (Pem.key(text) instanceof RSAPrivateCrtKey rsa) {
            return rsa;
        }
        throw new GeneralSecurityException("not an RSA key");
    }

    private interface Parser<T> {
        T parse(byte[] text) throws GeneralSecurityException;
    }

    private <T> @Nullable T read(String name, Parser<T> parser) {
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

    private void write(String name, String text) {
        if (directory == null) {
            return;
        }
        try {
            PrivateFiles.replace(directory.resolve(name), text);
        } catch (IOException e) {
            throw new PkiException("cannot write " + directory.resolve(name) + ": " + PrivateFiles.describe(e), e);
        }
    }
}
