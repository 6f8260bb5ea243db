package io.davit.repository.crypto;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.blobstore.Prefixes;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the repository key, wrapped with each user key. Each is stored in two files, because losing it means losing
 * all data.
 */
public final class KeyFiles {

    static final String FOLDER = Prefixes.KEYS;
    private static final String FIRST = FOLDER + "1";
    private static final String SECOND = FOLDER + "2";

    private final BlobStore blobStore;

    @SuppressWarnings("ArrayRecordComponent")
    private record Opened(byte[] file, byte[] repositoryKey) {}

    public KeyFiles(BlobStore blobStore) {
        this.blobStore = blobStore;
    }

    public boolean exist() {
        return !blobStore.list(FOLDER).isEmpty();
    }

    /**
     * Generates and stores the repository key. If another process initialized the repository first, its key prevails.
     */
    public void first(KeyEncryptionKey key) {
        if (!blobStore.list(Prefixes.PACKS).isEmpty() && !exist()) {
            throw new RepositoryException(
                    Reason.Missing,
                    blobStore + " is missing " + FOLDER
                            + ", which is required to read it; recover that directory from a replica, or use an empty location");
        }
        blobStore.create(FIRST, key.wrap(KeyEncryptionKey.random()));
        blobStore.create(SECOND, blobStore.read(FIRST));
    }

    /** Unwraps and returns the repository key. */
    public byte[] open(KeyEncryptionKey key) {
        return read(key).repositoryKey;
    }

    private Opened read(KeyEncryptionKey key) {
        Optional<GeneralSecurityException> problem = Optional.empty();
        Optional<RepositoryException> damage = Optional.empty();
        for (BlobInfo file : blobStore.list(FOLDER)) {
            byte[] content = blobStore.read(file.name());
            try {
                ObjectNode wrapped = Json.parseObject(content);
                if (key.made(wrapped)) {
                    return new Opened(content, key.unwrap(wrapped));
                }
            } catch (GeneralSecurityException e) {
                problem = Optional.of(e);
            } catch (ApiException | JacksonException e) {
                damage = Optional.of(damaged(file.name(), e));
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
                        + " cannot be opened with this key; use the key that it was created with",
                cause));
    }

    private RepositoryException damaged(String name, RuntimeException cause) {
        return new RepositoryException(
                Reason.Damaged,
                blobStore + "/" + name
                        + " is damaged, and no other key file matches this key; recover it from a replica",
                cause);
    }

    public void add(KeyEncryptionKey key, DerivedKeys derivedKeys) {
        byte[] file = derivedKeys.wrap(key);
        int number = blobStore.list(FOLDER).size();
        for (int copies = 0; copies < 2; copies++) {
            do {
                number++;
            } while (!blobStore.create(FOLDER + number, file));
        }
    }

    public void removeAllBut(KeyEncryptionKey key) {
        byte[] own = read(key).file;
        blobStore.list(FOLDER).stream()
                .map(BlobInfo::name)
                .filter(name -> !Arrays.equals(blobStore.read(name), own))
                .forEach(blobStore::delete);
    }
}
