package io.davit.repository.restic;

import io.davit.repository.chunk.ContentHash;
import io.davit.repository.restic.format.BlobIndex;
import io.davit.repository.restic.format.IndexFile;
import io.davit.repository.restic.format.SnapshotFile;
import io.davit.repository.transfer.MappedFile;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/**
 * The restic repository that one data mover sees. Only its packs are in the location. The key file, the index and the
 * snapshot are generated, so the data mover can neither read nor reuse any other pack.
 */
public final class ResticRepositoryView implements AutoCloseable {

    /** A readable file. */
    record FileContent(int size, RangeOpener rangeOpener) {}

    /** Streams a range of a file. */
    interface RangeOpener {
        InputStream open(int from, int length);
    }

    private final ResticRepository repository;
    private final BlobIndex index;
    private final Map<String, Long> packSizes;
    private final @Nullable VolumeWriter writer;
    private final String password = randomSecret();
    private final MappedFile scratchFile = new MappedFile();
    private final Map<String, FileContent> generatedFiles = new HashMap<>();
    private long scratchSize;

    /** @param writer null for a read-only view */
    ResticRepositoryView(
            ResticRepository repository,
            BlobIndex index,
            Map<String, Long> packSizes,
            Optional<ContentHash> tree,
            @Nullable VolumeWriter writer) {
        this.repository = repository;
        this.index = index;
        this.packSizes = packSizes;
        this.writer = writer;
        try {
            repository.generateConfigAndKeyFiles(password).forEach(this::addGeneratedFile);
            IndexFile.write(
                    repository.key(),
                    index,
                    index.packs(),
                    file -> addGeneratedFile(ResticRepository.INDEXES_FOLDER + ContentHash.of(file), file));
            tree.map(root -> SnapshotFile.encode(repository.key(), root, Instant.EPOCH, "davit", List.of()))
                    .ifPresent(
                            file -> addGeneratedFile(ResticRepository.SNAPSHOTS_FOLDER + ContentHash.of(file), file));
        } catch (RuntimeException e) {
            scratchFile.close();
            throw e;
        }
    }

    static String randomSecret() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    private void addGeneratedFile(String name, byte[] content) {
        ByteBuffer stored = scratchFile.slice(scratchSize, content.length).put(content);
        scratchSize += content.length;
        generatedFiles.put(
                name,
                new FileContent(
                        content.length, (from, length) -> new ByteBufferBackedInputStream(stored.slice(from, length))));
    }

    String password() {
        return password;
    }

    Optional<VolumeWriter> writer() {
        return Optional.ofNullable(writer);
    }

    /** Returns the sizes of the generated files in a folder, by their ID. Neither a backup nor a restore lists packs. */
    Map<String, Integer> list(String folder) {
        return generatedFiles.entrySet().stream()
                .filter(file -> file.getKey().startsWith(folder))
                .collect(Collectors.toMap(
                        file -> file.getKey().substring(folder.length()),
                        file -> file.getValue().size()));
    }

    /** @param name as in the REST protocol, in which packs have no subfolders */
    Optional<FileContent> find(String name) {
        if (!name.startsWith(ResticRepository.PACKS_FOLDER)) {
            return Optional.ofNullable(generatedFiles.get(name));
        }
        ContentHash id = ResticRepository.parseId(name);
        String pack = ResticRepository.packFile(id);
        return Optional.ofNullable(packSizes.get(pack))
                .filter(_ -> index.hasPack(id))
                .map(size -> new FileContent(size.intValue(), (from, length) -> repository.open(pack, from, length)));
    }

    @Override
    public void close() {
        scratchFile.close();
    }
}
