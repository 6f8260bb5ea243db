package io.davit.repository.crypto;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.blobstore.RepositoryPrefixes;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the repository key, wrapped with each user key. Each is stored in two files, because losing it means losing
 * all data.
 */
public final class KeyFiles {

    static final String FOLDER = RepositoryPrefixes.KEYS_PREFIX;
    private static final String PRIMARY_KEY_FILE = FOLDER + "1";
    private static final String REPLICA_KEY_FILE = FOLDER + "2";
    private static final int REPLICA_COUNT = 2;

    private final BlobStore blobStore;

    @SuppressWarnings("ArrayRecordComponent")
    private record UnwrappedKey(byte[] file, byte[] repositoryKey) {}

    public KeyFiles(BlobStore blobStore) {
        this.blobStore = blobStore;
    }

    public boolean hasKeyFiles() {
        return !blobStore.list(FOLDER).isEmpty();
    }

    /**
     * Generates and stores the repository key. If another process initialized the repository first, its key prevails.
     */
    public void initialize(KeyEncryptionKey key) {
        if (!blobStore.list(RepositoryPrefixes.PACKS_PREFIX).isEmpty() && !hasKeyFiles()) {
            throw new RepositoryException(
                    Reason.Missing,
                    blobStore + " is missing " + FOLDER
                            + ", which is required to read it; recover that directory from a replica, or use an empty location");
        }
        blobStore.create(PRIMARY_KEY_FILE, key.wrap(KeyEncryptionKey.generateKeyBytes()));
        blobStore.create(REPLICA_KEY_FILE, blobStore.readAllBytes(PRIMARY_KEY_FILE));
    }

    /** Unwraps and returns the repository key. */
    public byte[] unwrapRepositoryKey(KeyEncryptionKey key) {
        return findAndUnwrapKey(key).repositoryKey;
    }

    private UnwrappedKey findAndUnwrapKey(KeyEncryptionKey key) {
        Optional<GeneralSecurityException> problem = Optional.empty();
        Optional<RepositoryException> damage = Optional.empty();
        for (BlobInfo file : blobStore.list(FOLDER)) {
            byte[] content = readFile(file);
            try {
                ObjectNode wrapped = Json.parseObject(content);
                if (key.matchesKeyFile(wrapped)) {
                    return new UnwrappedKey(content, key.unwrap(wrapped));
                }
            } catch (GeneralSecurityException e) {
                problem = Optional.of(e);
            } catch (ApiException | JacksonException e) {
                damage = Optional.of(corruptKeyFileException(file.name(), e));
            }
        }
        if (problem.isPresent() && key.isRemote()) {
            throw new RepositoryException(
                    Reason.Unavailable,
                    "cannot decrypt the key of the repository in " + blobStore + ": "
                            + problem.get().getMessage(),
                    problem.get());
        }
        GeneralSecurityException cause = problem.orElse(null);
        throw damage.orElseGet(() -> new RepositoryException(
                Reason.WrongKey,
                "the repository in " + blobStore
                        + " cannot be opened with this key; use its current key, as saved from the Secret of its BackupLocation",
                cause));
    }

    private RepositoryException corruptKeyFileException(String name, RuntimeException cause) {
        return new RepositoryException(
                Reason.Damaged,
                blobStore + "/" + name
                        + " is damaged, and no other key file matches this key; recover it from a replica",
                cause);
    }

    public void addKey(KeyEncryptionKey key, DerivedKeys derivedKeys) {
        writeReplicas(derivedKeys.wrap(key), REPLICA_COUNT);
    }

    private void writeReplicas(byte[] file, long count) {
        int number = blobStore.list(FOLDER).size();
        for (int copies = 0; copies < count; copies++) {
            do {
                number++;
            } while (!blobStore.create(FOLDER + number, file));
        }
    }

    public void removeAllExcept(KeyEncryptionKey key) {
        byte[] retained = findAndUnwrapKey(key).file;
        blobStore.list(FOLDER).stream()
                .map(BlobInfo::name)
                .filter(name -> !Arrays.equals(blobStore.readAllBytes(name), retained))
                .forEach(blobStore::delete);
    }

    /** Adds the next key unless it is there, reads it back, and only then deletes the files of the previous one. */
    public void rotate(KeyEncryptionKey previous, KeyEncryptionKey next, DerivedKeys derivedKeys) {
        if (blobStore.list(FOLDER).stream().noneMatch(file -> canUnwrap(next, readFile(file)))) {
            addKey(next, derivedKeys);
        }
        byte[] retained = findAndUnwrapKey(next).file;
        List<BlobInfo> files = blobStore.list(FOLDER);
        List<BlobInfo> others = files.stream()
                .filter(file -> !Arrays.equals(readFile(file), retained))
                .toList();
        writeReplicas(retained, REPLICA_COUNT - (files.size() - others.size()));
        others.stream()
                .filter(file -> canUnwrap(previous, readFile(file)))
                .forEach(file -> blobStore.delete(file.name()));
    }

    private static boolean canUnwrap(KeyEncryptionKey key, byte[] file) {
        try {
            ObjectNode wrapped = Json.parseObject(file);
            return key.matchesKeyFile(wrapped) && key.unwrap(wrapped).length > 0;
        } catch (GeneralSecurityException | ApiException | JacksonException e) {
            return false;
        }
    }

    private byte[] readFile(BlobInfo blob) {
        try {
            return blobStore.readAllBytes(blob.name());
        } catch (RepositoryException e) {
            throw e.reason() == Reason.Missing
                    ? new RepositoryException(
                            Reason.Unavailable, "the key of " + blobStore + " is being rotated; try again", e)
                    : e;
        }
    }
}
