package io.davit.repository.restic;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import io.davit.model.json.Json;
import io.davit.repository.Repository;
import io.davit.repository.blobstore.BlobContent;
import io.davit.repository.blobstore.InMemoryBlobStore;
import io.davit.repository.chunk.ContentHash;
import io.davit.repository.crypto.DerivedKeys;
import io.davit.repository.crypto.KeyEncryptionKey;
import io.davit.repository.crypto.KeyFiles;
import io.davit.repository.error.RepositoryException;
import io.davit.repository.restic.format.Blob;
import io.davit.repository.restic.format.PackFile;
import io.davit.repository.restic.format.SnapshotFile;
import io.davit.repository.run.Run;
import io.davit.repository.run.RunId;
import io.davit.repository.run.RunSlotNames;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A location in memory, into which a test uploads what restic would. Each file has one chunk, in a pack of its own. */
final class SampleLocation {

    static final String SERIES = "shop/nightly";
    static final String VOLUME = "shop/data";

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(new byte[32]);

    final List<String> reads = new CopyOnWriteArrayList<>();
    volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    volatile @Nullable RepositoryException failure;

    /** Whether the store flips a bit in the next pack. */
    volatile boolean corruptNextPack;

    final InMemoryBlobStore store = new InMemoryBlobStore() {
        @Override
        public boolean create(String name, byte[] content) {
            byte[] stored = content.clone();
            if (corruptNextPack && name.contains("/data/")) {
                corruptNextPack = false;
                stored[20] ^= 1;
            }
            return super.create(name, stored);
        }

        @Override
        public byte[] read(String name) {
            reads.add(name);
            if (failure != null) {
                throw failure;
            }
            return super.read(name);
        }
    };

    final Repository repository = Repository.open(store, KEY, () -> now);
    private final DerivedKeys keys = new DerivedKeys(new KeyFiles(store).unwrapRepositoryKey(KEY));
    final ResticRepository restic = new ResticRepository(
            store,
            keys,
            new VolumeRepositories(store, keys).folder(new RunSlotNames(keys).seriesPrefix(SERIES), "", VOLUME));

    /** The name in the store of the pack that was last uploaded for each content. */
    private final Map<String, String> packs = new HashMap<>();

    RunWriter begin(String name) {
        now = now.plusSeconds(60);
        return repository.beginRun(new RunId(SERIES, name));
    }

    /** Stores a verified run of files whose content is their name. */
    Run backUp(String name, String... files) {
        try (RunWriter run = begin(name)) {
            upload(run, files).finish(0);
            return commit(run);
        }
    }

    Run commit(RunWriter writer) {
        Run run = writer.commit(Json.object());
        verify(run, false);
        repository.recordVerification(run.id(), new Verification(now, true, 1, ""));
        return run;
    }

    void verify(Run run, boolean readReused) {
        try (VolumeReader volume = read(run)) {
            volume.verify(readReused);
        }
    }

    VolumeReader read(Run run) {
        return repository.read(run.id()).open(run.volumes().getFirst());
    }

    VolumeWriter upload(RunWriter run, String... files) {
        VolumeWriter writer = run.beginVolume(VOLUME).orElseThrow();
        ObjectNode tree = Json.object();
        try (RepositoryView view = writer.view()) {
            for (String file : files) {
                if (!packs.containsKey(file)
                        || view.find("data/" + ResticRepository.parseId(packOf(file)))
                                .isEmpty()) {
                    addBlob(writer, file, false);
                }
                tree.withArrayProperty("nodes")
                        .addObject()
                        .put("name", file)
                        .put("type", "file")
                        .putArray("content")
                        .add(ContentHash.of(file.getBytes(UTF_8)).toString());
            }
        }
        addSnapshot(writer, tree.toString());
        return writer;
    }

    void addSnapshot(VolumeWriter writer, String tree) {
        String root = "{\"nodes\":[{\"name\":\"data\",\"type\":\"dir\",\"subtree\":\"%s\"}]}"
                .formatted(addBlob(writer, tree, true));
        writer.addSnapshot(SnapshotFile.write(restic.key(), addBlob(writer, root, true), now, "", List.of()));
    }

    ContentHash addBlob(VolumeWriter writer, String content, boolean tree) {
        byte[] plain = content.getBytes(UTF_8);
        byte[] stored = restic.key().encrypt(Zstd.compress(plain));
        PackFile pack = new PackFile();
        pack.add(new Blob(ContentHash.of(plain), tree, 0, stored.length, plain.length), stored);
        byte[] file = pack.finish(restic.key());
        writer.addPack(ContentHash.of(file), BlobContent.of(file));
        packs.put(content, restic.path(ResticRepository.packFile(ContentHash.of(file))));
        return ContentHash.of(plain);
    }

    String packOf(String file) {
        return Objects.requireNonNull(packs.get(file));
    }

    void flipBit(String file) {
        Objects.requireNonNull(store.files.get(packOf(file)))[20] ^= 1;
    }

    void collectDaily(int days) {
        for (int day = 0; day < days; day++) {
            now = now.plus(Duration.ofDays(1));
            repository.collectGarbage();
        }
    }
}
