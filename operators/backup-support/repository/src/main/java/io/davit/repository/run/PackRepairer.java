package io.davit.repository.run;

import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.index.IndexReader;
import io.davit.repository.pack.BlockReader;
import io.davit.repository.pack.ChunkFallback;
import io.davit.repository.pack.PackId;
import io.davit.repository.pack.StoredChunk;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the lost chunks of one series with intact copies from other runs. Each replacement is saved in a file of its
 * own, because the run that supplied it may expire first. Thread-safe.
 */
public final class PackRepairer implements ChunkFallback {

    /** Each file's name begins with that of the damaged pack. Earlier releases ignore this folder. */
    public static final String FOLDER = "repairs/";

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final RunCatalog catalog;
    private final RunStorageId firstRun;
    private final BlockReader blockReader;
    private @Nullable ChunkFinder finder;
    private volatile boolean hasUnsavedChunks;

    /** @param firstRun any run of the series */
    public PackRepairer(BlobStore blobStore, DerivedKeys derivedKeys, RunCatalog catalog, RunStorageId firstRun) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.catalog = catalog;
        this.firstRun = firstRun;
        this.blockReader = new BlockReader(blobStore, derivedKeys);
    }

    /** Returns the name of the pack that a file in {@link #FOLDER} belongs to; empty for an unrelated file. */
    public static Optional<String> packFileOf(String file) {
        return Optional.of(PackId.FOLDER + file.substring(FOLDER.length()).split("[.]", 2)[0])
                .filter(PackId::isPack);
    }

    static String fileName(PackId pack, String suffix) {
        return FOLDER + pack.fileName().substring(PackId.FOLDER.length()) + "." + suffix;
    }

    /** Returns a reader that replaces lost chunks as it encounters them. */
    public IndexReader open(Manifest manifest) {
        return new IndexReader(blockReader, manifest.indexRoot(), this);
    }

    /** Replaces what a run has lost in the damaged packs, and returns whether it is whole. */
    boolean repair(RunStorageId run, PackListing packs) {
        try {
            Manifest manifest = catalog.readManifest(run);
            Set<PackId> damaged = packs.findDamaged(run, manifest).keySet();
            IndexReader reader = open(manifest);
            reader.visitChunks((hash, location) -> {
                if (damaged.contains(location.pack())) {
                    reader.read(new StoredChunk(hash, location));
                }
            });
            return !hasUnsavedChunks
                    && damaged.stream().allMatch(pack -> save(packs.repairMarker(run, pack), new byte[1]));
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public synchronized Optional<byte[]> find(ContentHash hash, PackId damagedPack) {
        String file = fileName(damagedPack, derivedKeys.obfuscateName("chunk " + hash, 16));
        return readSaved(file).or(() -> {
            if (finder == null) {
                finder = new ChunkFinder(blobStore, catalog, blockReader, firstRun);
            }
            Optional<byte[]> copy = finder.find(hash);
            if (copy.isPresent() && !save(file, derivedKeys.encrypt(file, copy.get()))) {
                hasUnsavedChunks = true;
            }
            return copy;
        });
    }

    private Optional<byte[]> readSaved(String file) {
        try {
            return Optional.of(derivedKeys.decrypt(blobStore, file, blobStore.readAllBytes(file)));
        } catch (RepositoryException e) {
            if (!e.isDataLoss()) {
                throw e;
            }
            if (e.reason() == RepositoryException.Reason.Damaged) {
                blobStore.deleteIfAllowed(file);
            }
            return Optional.empty();
        }
    }

    /** Returns false if the file exists, or the location is read-only or full, none of which must prevent a restore. */
    private boolean save(String file, byte[] content) {
        try {
            return blobStore.create(file, content);
        } catch (RepositoryException e) {
            return switch (e.reason()) {
                case Denied, NoSpace -> false;
                default -> throw e;
            };
        }
    }
}
