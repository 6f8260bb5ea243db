package io.davit.repository.restic;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.FormatException;
import io.davit.repository.restic.format.IndexFile;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.transfer.Parallel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Fills a {@link BlobIndex} from index files, and from the headers of the packs that no intact index file lists. */
final class IndexLoader {

    private static final int MAX_CONCURRENT_HEADER_READS = 4;

    private IndexLoader() {}

    /**
     * @param files the sizes of the packs to add, and of the index files to try
     * @return the packs that each intact index file lists
     */
    static Map<String, List<ContentHash>> load(ResticRepository repository, Map<String, Long> files, BlobIndex index) {
        Map<String, List<ContentHash>> listed = new HashMap<>();
        files.forEach((file, size) -> {
            if (file.startsWith(ResticRepository.INDEXES_FOLDER)) {
                tryRead(() -> IndexFile.read(
                                repository.key(),
                                repository.rangeReader(file).read(0, size.intValue()),
                                pack -> files.containsKey(ResticRepository.packFile(pack)) && !index.hasPack(pack),
                                index))
                        .ifPresent(packs -> listed.put(file, packs));
            }
        });
        List<Map.Entry<String, Long>> unlisted = files.entrySet().stream()
                .filter(file -> file.getKey().startsWith(ResticRepository.PACKS_FOLDER)
                        && !index.hasPack(ResticRepository.parseId(file.getKey())))
                .toList();
        Parallel.map(
                Math.min(MAX_CONCURRENT_HEADER_READS, repository.concurrency()),
                unlisted,
                pack -> tryRead(() -> index.addPack(
                        ResticRepository.parseId(pack.getKey()),
                        PackFile.readHeader(repository.key(), pack.getValue(), repository.rangeReader(pack.getKey()))
                                .iterator())));
        return listed;
    }

    /** Returns empty if the data is corrupt. */
    static <T> Optional<T> tryRead(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
