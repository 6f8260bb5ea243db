package io.davit.repository.crypto;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.storage.encryption.provider.AesGcm;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys derived from the random repository key. Each file's key is derived from its name, so no file can be
 * substituted for another.
 */
public final class DerivedKeys {

    private static final byte[] EMPTY = {};

    private final SecretKey rootKey;

    public DerivedKeys(byte[] repositoryKey) {
        this.rootKey = new SecretKeySpec(repositoryKey, "Generic");
    }

    /** Returns the key file with which a user key can open the repository. */
    byte[] wrap(KeyEncryptionKey key) {
        return key.wrap(rootKey.getEncoded());
    }

    /** Encrypts an entire file. */
    public byte[] encrypt(String name, byte[] content) {
        try {
            return AesGcm.encrypt(deriveFileKey(name), EMPTY, EMPTY, content);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public byte[] decrypt(BlobStore blobStore, String name, byte[] sealed) {
        try {
            return AesGcm.decrypt(deriveFileKey(name), 0, EMPTY, sealed);
        } catch (GeneralSecurityException e) {
            throw new RepositoryException(
                    Reason.Damaged,
                    blobStore + "/" + name + " is damaged (its size is " + sealed.length
                            + " bytes); recover it from a replica, or delete it",
                    e);
        }
    }

    /** Returns an opaque pseudonym for a string, for use in file names. */
    public String obfuscateName(String text, int bytes) {
        return HexFormat.of().formatHex(derive("name\0" + text, bytes));
    }

    public SecretKey deriveFileKey(String name) {
        return new SecretKeySpec(derive("file\0" + name, KeyEncryptionKey.KEY_LENGTH_BYTES), "AES");
    }

    public byte[] derive(String purpose, int length) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(
                            HKDFParameterSpec.expandOnly(rootKey, purpose.getBytes(StandardCharsets.UTF_8), length));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
