package io.davit.repository;

import com.github.luben.zstd.Zstd;
import io.davit.repository.blobstore.BlobStore;
import io.davit.repository.blobstore.BlobStore.BlobInfo;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.error.RepositoryException.Reason;
import io.davit.repository.transfer.Parallel;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An append-only log of numbered records, stored alongside a repository's runs. Records are immutable and only the
 * first write of a number succeeds, which lets a second writer detect the first.
 */
public final class Journal {

    private static final String FOLDER = "journals/";
    private static final int COMPRESSION_LEVEL = 3;

    private final BlobStore blobStore;
    private final DerivedKeys derivedKeys;
    private final String prefix;

    /**
     * @param name a name that is meaningless without the key
     */
    Journal(BlobStore blobStore, DerivedKeys derivedKeys, String name) {
        this.blobStore = blobStore;
        this.derivedKeys = derivedKeys;
        this.prefix = FOLDER + name;
    }

    /**
     * Adds a record durably.
     *
     * @return false if a record with this number exists; it is left unchanged
     */
    public boolean append(long number, byte[] record) {
        String file = fileName(number);
        return blobStore.create(file, derivedKeys.encrypt(file, Zstd.compress(record, COMPRESSION_LEVEL)));
    }

    public NavigableSet<Long> recordNumbers() {
        NavigableSet<Long> numbers = new TreeSet<>();
        for (BlobInfo file : blobStore.list(prefix)) {
            numbers.add(HexFormat.fromHexDigitsToLong(
                    file.name(), prefix.length(), file.name().length()));
        }
        return numbers;
    }

    /**
     * @throws RepositoryException if the record is missing or corrupt
     */
    public byte[] read(long number) {
        String file = fileName(number);
        byte[] compressed = derivedKeys.decrypt(blobStore, file, blobStore.readAllBytes(file));
        return Zstd.decompress(compressed, (int) Zstd.getFrameContentSize(compressed));
    }

    /**
     * Reads records in the given order; a corrupt or missing one is empty. Subsequent records are prefetched, up to the
     * blob store's concurrency.
     */
    public Stream<Optional<byte[]>> read(Collection<Long> numbers) {
        return Parallel.stream(blobStore.concurrency(), numbers, this::tryRead);
    }

    private Optional<byte[]> tryRead(long number) {
        try {
            return Optional.of(read(number));
        } catch (RepositoryException e) {
            if (e.reason() == Reason.Damaged || e.reason() == Reason.Missing) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public void delete(Collection<Long> numbers) {
        Parallel.map(blobStore.concurrency(), List.copyOf(numbers), number -> {
            blobStore.delete(fileName(number));
            return number;
        });
    }

    private String fileName(long number) {
        return prefix + HexFormat.of().toHexDigits(number);
    }
}
