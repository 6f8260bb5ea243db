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

    static final String CONFIG_FILE = "config";
    static final String KEYS_FOLDER = "keys/";
    static final String PACKS_FOLDER = "data/";
    static final String INDEXES_FOLDER = "index/";
    static final String SNAPSHOTS_FOLDER = "snapshots/";

    /** Followed by the ID of the run's writer. restic ignores the folder {@code davit}. */
    static final String INVENTORY_PREFIX = "davit/inventory-";

    /** Followed by the same ID. */
    static final String VERIFIED_MARKER_PREFIX = "davit/verified-";

    /** Followed by the epoch second at which an unfinished backup began. */
    static final String IN_PROGRESS_MARKER_PREFIX = "davit/started-";

    /** Followed by the last epoch day whose share has been scrubbed. */
    static final String SCRUBBED_MARKER_PREFIX = "davit/scrubbed-";

    /** Followed by the ID of a corrupt file. */
    static final String CORRUPT_MARKER_PREFIX = "davit/damaged-";

    private static final Pattern CONTENT_ADDRESSED_FILE =
            Pattern.compile("(data/[0-9a-f]{2}|index|snapshots)/[0-9a-f]{64}");
    private static final int ID_LENGTH = 64;
    private static final int BUFFER_SIZE = 64 << 10;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final String folder;
    private final ResticKey key;

    ResticRepository(BlobStore blobStore, DerivedKeys derivedKeys, String folder) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.folder = folder;
        this.key = new ResticKey(derive("key", ResticKey.KEY_LENGTH_BYTES));
    }

    static String packFile(ContentHash id) {
        String hex = id.toString();
        return PACKS_FOLDER + hex.substring(0, 2) + "/" + hex;
    }

    /** Returns whether the file is a pack, an index file or a snapshot file, which are named by their hash. */
    static boolean isContentAddressed(String file) {
        return CONTENT_ADDRESSED_FILE.matcher(file).matches();
    }

    static ContentHash parseId(String file) {
        return ContentHash.parse(file.substring(file.length() - ID_LENGTH));
    }

    /** Returns the numbers in the names of the markers with this prefix. */
    static LongStream parseMarkerSuffixes(Collection<String> files, String prefix) {
        return files.stream()
                .filter(file -> file.startsWith(prefix))
                .map(file -> file.substring(prefix.length()))
                .filter(number -> number.matches("[0-9]{1,15}"))
                .mapToLong(Long::parseLong);
    }

    static String derivePassword(DerivedKeys derivedKeys) {
        return HexFormat.of().formatHex(derivedKeys.derive("restic password", 32));
    }

    private byte[] derive(String purpose, int length) {
        return derivedKeys.derive("restic " + purpose + "\0" + folder, length);
    }

    ResticKey key() {
        return key;
    }

    String folder() {
        return folder;
    }

    /** Returns the name of a file in the blob store. */
    String toBlobName(String file) {
        return folder + "/" + file;
    }

    int concurrency() {
        return blobStore.concurrency();
    }

    /** Returns the files with which restic opens the repository. They are derived, so concurrent writers agree on them. */
    Map<String, byte[]> generateConfigAndKeyFiles(String password) {
        long polynomial = ChunkerPolynomial.fromSeed(
                ByteBuffer.wrap(derive("chunker", Long.BYTES)).getLong());
        byte[] config = Json.bytes(Json.object()
                .put("version", 2)
                .put("id", HexFormat.of().formatHex(derive("id", 32)))
                .put("chunker_polynomial", Long.toHexString(polynomial)));
        byte[] keyFile = key.createKeyFile(password, derive("salt", ResticKey.SALT_LENGTH));
        return Map.of(
                CONFIG_FILE,
                key.encrypt(config, derive("nonce " + ContentHash.of(config), ResticKey.NONCE_LENGTH)),
                KEYS_FOLDER + ContentHash.of(keyFile),
                keyFile);
    }

    /** Creates or repairs the files that plain restic needs. */
    void initialize(Set<String> existing) {
        generateConfigAndKeyFiles(derivePassword(derivedKeys)).forEach((file, content) -> {
            if (!existing.contains(file)
                    || (!Arrays.equals(blobStore.readAllBytes(toBlobName(file)), content)
                            && blobStore.deleteIfAllowed(toBlobName(file)))) {
                create(file, BlobContent.of(content));
            }
        });
    }

    /** Returns the sizes of the files whose names have the prefix. */
    Map<String, Long> list(String prefix) {
        return blobStore.list(toBlobName(prefix)).stream()
                .collect(Collectors.toMap(file -> file.name().substring(folder.length() + 1), BlobInfo::size));
    }

    void create(String file, BlobContent content) {
        blobStore.create(toBlobName(file), content);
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
        blobStore.deleteIfAllowed(toBlobName(marker));
    }

    boolean deleteIfAllowed(String file) {
        return blobStore.deleteIfAllowed(toBlobName(file));
    }

    void deleteInProgressMarkers() {
        list(IN_PROGRESS_MARKER_PREFIX).keySet().forEach(this::deleteMarker);
    }

    /** Gives access to a file. If it is missing, a read throws a {@link FormatException}, as for other corruption. */
    PackFile.RangeReader rangeReader(String file) {
        return (from, length) -> {
            try {
                return blobStore.read(toBlobName(file), from, length);
            } catch (RepositoryException e) {
                throw translateMissingFile(e);
            }
        };
    }

    /** Streams a range of a file. If it is missing or too short, a {@link FormatException} is thrown. */
    InputStream open(String file, int from, int length) {
        try {
            return new BufferedInputStream(
                    requireLength(blobStore.open(toBlobName(file), from, length), length), BUFFER_SIZE);
        } catch (RepositoryException e) {
            throw translateMissingFile(e);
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
                    throw translateMissingFile(e);
                }
            }

            @Override
            public void close() throws IOException {
                content.close();
            }
        };
    }

    private static RuntimeException translateMissingFile(RepositoryException e) {
        return e.reason() == Reason.Missing ? new FormatException("it is missing") : e;
    }

    BlobReader newBlobReader(BlobIndex index, Consumer<ContentHash> onCorruption) {
        return new BlobReader(key, index, id -> rangeReader(packFile(id)), onCorruption);
    }

    void writeInventory(String file, VolumeInventory inventory) {
        if (!new EncryptedDocuments(blobStore, derivedKeys).create(toBlobName(file), inventory.toJson())) {
            throw new RepositoryException(Reason.Abandoned, blobStore + "/" + toBlobName(file) + " already exists");
        }
    }

    /** Returns empty if the file is missing or corrupt. */
    Optional<VolumeInventory> readInventory(String file) {
        try {
            return Optional.of(
                    VolumeInventory.fromJson(new EncryptedDocuments(blobStore, derivedKeys).read(toBlobName(file))));
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    RepositoryException corruptFileException(String file, String problem) {
        return new RepositoryException(
                Reason.Damaged,
                "%s/%s %s; recover it from a replica and run davit backup verify, or take a new backup"
                        .formatted(blobStore, toBlobName(file), problem));
    }
}
