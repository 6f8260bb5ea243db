package io.davit.repository.restic;

import io.davit.model.json.Json;
import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.EncryptedDocuments;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.BlobReader;
import io.davit.repository.restic.format.ChunkerPolynomial;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.restic.format.ResticKey;
import io.davit.repository.transfer.BulkInputStream;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The layout and the key of one volume's restic repository. File names are relative to its folder. */
final class ResticRepository {

    static final String CONFIG = "config";
    static final String KEYS = "keys/";
    static final String PACKS = "data/";
    static final String INDEXES = "index/";
    static final String SNAPSHOTS = "snapshots/";

    /** Followed by the ID of the run's writer. restic ignores the folder {@code davit}. */
    static final String INVENTORY_PREFIX = "davit/inventory-";

    /** Followed by the same ID. */
    static final String READ_BACK_PREFIX = "davit/verified-";

    /** Followed by the epoch second at which an unfinished backup began. */
    static final String STARTED_PREFIX = "davit/started-";

    /** Followed by the last epoch day whose share has been scrubbed. */
    static final String SCRUBBED_PREFIX = "davit/scrubbed-";

    /** Followed by the ID of a corrupt file. */
    static final String DAMAGED_PREFIX = "davit/damaged-";

    private static final Pattern CONTENT_ADDRESSED_FILE =
            Pattern.compile("(data/[0-9a-f]{2}|index|snapshots)/[0-9a-f]{64}");
    private static final int ID_LENGTH = 64;
    private static final int BUFFER_SIZE = 64 << 10;

    private final BlobStore store;
    private final DerivedKeys keys;
    private final String folder;
    private final ResticKey key;

    ResticRepository(BlobStore store, DerivedKeys keys, String folder) {
        this.store = store;
        this.keys = keys;
        this.folder = folder;
        this.key = new ResticKey(derive("key", ResticKey.LENGTH));
    }

    static String packFile(ContentHash id) {
        String hex = id.toString();
        return PACKS + hex.substring(0, 2) + "/" + hex;
    }

    /** Returns whether the file is a pack, an index file or a snapshot file, which are named by their hash. */
    static boolean isContentAddressed(String file) {
        return CONTENT_ADDRESSED_FILE.matcher(file).matches();
    }

    static ContentHash parseId(String file) {
        return ContentHash.parse(file.substring(file.length() - ID_LENGTH));
    }

    /** Returns the numbers in the names of the markers with this prefix. */
    static LongStream markerNumbers(Collection<String> files, String prefix) {
        return files.stream()
                .filter(file -> file.startsWith(prefix))
                .map(file -> file.substring(prefix.length()))
                .filter(number -> number.matches("[0-9]{1,15}"))
                .mapToLong(Long::parseLong);
    }

    static String derivePassword(DerivedKeys keys) {
        return HexFormat.of().formatHex(keys.derive("restic password", 32));
    }

    private byte[] derive(String purpose, int length) {
        return keys.derive("restic " + purpose + "\0" + folder, length);
    }

    ResticKey key() {
        return key;
    }

    String folder() {
        return folder;
    }

    /** Returns the name of a file in the blob store. */
    String path(String file) {
        return folder + "/" + file;
    }

    int concurrency() {
        return store.concurrency();
    }

    /** Returns the files with which restic opens the repository. They are derived, so concurrent writers agree on them. */
    Map<String, byte[]> configAndKey(String password) {
        long polynomial = ChunkerPolynomial.from(
                ByteBuffer.wrap(derive("chunker", Long.BYTES)).getLong());
        byte[] config = Json.bytes(Json.object()
                .put("version", 2)
                .put("id", HexFormat.of().formatHex(derive("id", 32)))
                .put("chunker_polynomial", Long.toHexString(polynomial)));
        byte[] keyFile = key.keyFile(password, derive("salt", ResticKey.SALT_LENGTH));
        return Map.of(
                CONFIG,
                key.encrypt(config, derive("nonce " + ContentHash.of(config), ResticKey.NONCE_LENGTH)),
                KEYS + ContentHash.of(keyFile),
                keyFile);
    }

    /** Creates or repairs the files that plain restic needs. */
    void initialize(Set<String> existing) {
        configAndKey(derivePassword(keys)).forEach((file, content) -> {
            if (!existing.contains(file)
                    || (!Arrays.equals(store.read(path(file)), content) && store.deleteIfAllowed(path(file)))) {
                create(file, BlobContent.of(content));
            }
        });
    }

    /** Returns the sizes of the files whose names have the prefix. */
    Map<String, Long> list(String prefix) {
        return store.list(path(prefix)).stream()
                .collect(Collectors.toMap(file -> file.name().substring(folder.length() + 1), BlobInfo::size));
    }

    void create(String file, BlobContent content) {
        store.create(path(file), content);
    }

    /** Creates a marker, unless the location is read-only. */
    void createMarker(String marker) {
        try {
            create(marker, BlobContent.of(new byte[] {'\n'}));
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Denied) {
                throw e;
            }
        }
    }

    void deleteMarker(String marker) {
        store.deleteIfAllowed(path(marker));
    }

    void deleteStartMarkers() {
        list(STARTED_PREFIX).keySet().forEach(this::deleteMarker);
    }

    /** Gives access to a file. If it is missing, a read throws a {@link FormatException}, as for other damage. */
    PackFile.Ranges rangeReader(String file) {
        return (from, length) -> {
            try {
                return store.read(path(file), from, length);
            } catch (RepositoryException e) {
                throw missingAsCorrupt(e);
            }
        };
    }

    /** Streams a range of a file. If it is missing or too short, a {@link FormatException} is thrown. */
    InputStream open(String file, int from, int length) {
        try {
            return new BufferedInputStream(requireLength(store.open(path(file), from, length), length), BUFFER_SIZE);
        } catch (RepositoryException e) {
            throw missingAsCorrupt(e);
        }
    }

    private static InputStream requireLength(InputStream content, int expected) {
        return new BulkInputStream() {
            private int remaining = expected;

            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                if (remaining == 0) {
                    return -1;
                }
                try {
                    int count = content.read(into, offset, length);
                    if (count < 0) {
                        throw new FormatException("it is truncated");
                    }
                    remaining -= count;
                    return count;
                } catch (RepositoryException e) {
                    throw missingAsCorrupt(e);
                }
            }

            @Override
            public void close() throws IOException {
                content.close();
            }
        };
    }

    private static RuntimeException missingAsCorrupt(RepositoryException e) {
        return e.reason() == Reason.Missing ? new FormatException("it is missing") : e;
    }

    BlobReader blobReader(BlobIndex index, Consumer<ContentHash> onDamage) {
        return new BlobReader(key, index, id -> rangeReader(packFile(id)), onDamage);
    }

    void writeInventory(String file, Inventory inventory) {
        if (!new EncryptedDocuments(store, keys).create(path(file), inventory.toJson())) {
            throw new RepositoryException(Reason.Abandoned, store + "/" + path(file) + " already exists");
        }
    }

    /** Returns empty if the file is missing or corrupt. */
    Optional<Inventory> readInventory(String file) {
        try {
            return Optional.of(Inventory.of(new EncryptedDocuments(store, keys).read(path(file))));
        } catch (RepositoryException e) {
            if (e.reason() != Reason.Missing && e.reason() != Reason.Damaged) {
                throw e;
            }
            return Optional.empty();
        }
    }

    RepositoryException corruptFile(String file, String problem) {
        return new RepositoryException(
                Reason.Damaged,
                "%s/%s %s; recover it from a replica and run davit backup verify, or take a new backup"
                        .formatted(store, path(file), problem));
    }
}
