package io.davit.repository.crypto;

import io.davit.model.error.ApiException;
import io.davit.model.json.Json;
import io.davit.repository.blobstore.Place;
import io.davit.repository.blobstore.Place.Stored;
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

    private final Place place;

    @SuppressWarnings("ArrayRecordComponent")
    private record Opened(byte[] file, byte[] repositoryKey) {}

    public KeyFiles(Place place) {
        this.place = place;
    }

    public boolean exist() {
        return !place.list(FOLDER).isEmpty();
    }

    /**
     * Generates and stores the repository key. If another process initialized the repository first, its key prevails.
     */
    public void first(Key key) {
        if (!place.list(Prefixes.PACKS).isEmpty() && !exist()) {
            throw new RepositoryException(
                    Reason.Missing,
                    place + " is missing " + FOLDER
                            + ", which is required to read it; recover that directory from a replica, or use an empty location");
        }
        place.create(FIRST, key.wrap(Key.random()));
        place.create(SECOND, place.read(FIRST));
    }

    /** Unwraps and returns the repository key. */
    public byte[] open(Key key) {
        return read(key).repositoryKey;
    }

    private Opened read(Key key) {
        Optional<GeneralSecurityException> problem = Optional.empty();
        Optional<RepositoryException> damage = Optional.empty();
        for (Stored file : place.list(FOLDER)) {
            byte[] content = place.read(file.name());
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
                    "cannot decrypt the key of the repository in " + place + ": "
                            + problem.get().getMessage(),
                    problem.get());
        }
        GeneralSecurityException cause = problem.orElse(null);
        throw damage.orElseGet(() -> new RepositoryException(
                Reason.WrongKey,
                "the repository in " + place + " cannot be opened with this key; use the key that it was created with",
                cause));
    }

    private RepositoryException damaged(String name, RuntimeException cause) {
        return new RepositoryException(
                Reason.Damaged,
                place + "/" + name + " is damaged, and no other key file matches this key; recover it from a replica",
                cause);
    }

    public void add(Key key, Secrets secrets) {
        byte[] file = secrets.wrap(key);
        int number = place.list(FOLDER).size();
        for (int copies = 0; copies < 2; copies++) {
            do {
                number++;
            } while (!place.create(FOLDER + number, file));
        }
    }

    public void removeAllBut(Key key) {
        byte[] own = read(key).file;
        place.list(FOLDER).stream()
                .map(Stored::name)
                .filter(name -> !Arrays.equals(place.read(name), own))
                .forEach(place::delete);
    }
}
