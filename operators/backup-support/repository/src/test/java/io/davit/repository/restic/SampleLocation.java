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
import io.davit.repository.run.RunStorageIdFactory;
import io.davit.repository.run.RunWriter;
import io.davit.repository.run.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** A location in memory, into which a test uploads what restic would. Each file has one chunk, in a pack of its own. */
public final class SampleLocation {

    public static final String SERIES = "shop/nightly";
    static final String VOLUME_NAME = "shop/data";

    private static final KeyEncryptionKey KEY = KeyEncryptionKey.of(new byte[32]);

    public final List<String> readFileNames = Collections.synchronizedList(new ArrayList<>());
    public volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    volatile @Nullable RepositoryException readFailure;

    /** Whether the store flips a bit in the next pack. */
    volatile boolean corruptNextPack;

    public final InMemoryBlobStore store = new InMemoryBlobStore() {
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
        public byte[] readAllBytes(String name) {
            readFileNames.add(name);
            if (readFailure != null) {
                throw readFailure;
            }
            return super.readAllBytes(name);
        }
    };

    public final Repository repository = open();
    final ResticRepository resticRepository = resticRepositoryOf(VOLUME_NAME);

    /** The repository of the volume that was uploaded last. */
    private ResticRepository target = resticRepository;

    /** The name in the store of the pack that was last uploaded for each content. */
    private final Map<String, String> packFilesByContent = new HashMap<>();

    public Repository open() {
        return Repository.open(store, KEY, () -> now);
    }

    private ResticRepository resticRepositoryOf(String volume) {
        DerivedKeys keys = new DerivedKeys(new KeyFiles(store).unwrapRepositoryKey(KEY));
        return new ResticRepository(
                store,
                keys,
                new VolumeRepositories(store, keys)
                        .folderFor(new RunStorageIdFactory(keys).seriesPrefix(SERIES), "", volume));
    }

    RunWriter beginRun(String name) {
        now = now.plusSeconds(60);
        return repository.beginRun(new RunId(SERIES, name));
    }

    /** Stores a verified run of files whose content is their name. */
    Run backUp(String name, String... files) {
        try (RunWriter run = beginRun(name)) {
            upload(run, files).finish(0);
            return commitAndVerify(run);
        }
    }

    Run commitAndVerify(RunWriter writer) {
        Run run = writer.commit(Json.object());
        verify(run, false);
        repository.recordVerification(run.id(), new Verification(now, true, 1, ""));
        return run;
    }

    void verify(Run run, boolean readReused) {
        try (VolumeReader volume = openVolume(run)) {
            volume.verify(readReused);
        }
    }

    VolumeReader openVolume(Run run) {
        return repository.openRun(run.id()).open(run.volumes().getFirst());
    }

    VolumeWriter upload(RunWriter run, String... files) {
        return upload(VOLUME_NAME, run, files);
    }

    public VolumeWriter upload(String volume, RunWriter run, String... files) {
        target = resticRepositoryOf(volume);
        VolumeWriter writer = run.beginVolume(volume).orElseThrow();
        ObjectNode tree = Json.object();
        try (ResticRepositoryView view = writer.openView()) {
            for (String file : files) {
                if (!packFilesByContent.containsKey(file)
                        || view.find("data/" + ResticRepository.parseId(packFileOf(file)))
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
        writer.addSnapshot(SnapshotFile.encode(target.key(), addBlob(writer, root, true), now, "", List.of()));
    }

    ContentHash addBlob(VolumeWriter writer, String content, boolean tree) {
        byte[] plain = content.getBytes(UTF_8);
        byte[] stored = target.key().encrypt(Zstd.compress(plain));
        PackFile pack = new PackFile();
        pack.add(new Blob(ContentHash.of(plain), tree, 0, stored.length, plain.length), stored);
        byte[] file = pack.finish(target.key());
        writer.addPack(ContentHash.of(file), BlobContent.of(file));
        packFilesByContent.put(content, target.toBlobName(ResticRepository.packFile(ContentHash.of(file))));
        return ContentHash.of(plain);
    }

    public String packFileOf(String file) {
        return Objects.requireNonNull(packFilesByContent.get(file));
    }

    public void flipBit(String file) {
        Objects.requireNonNull(store.files.get(packFileOf(file)))[20] ^= 1;
    }

    void collectGarbageDaily(int days) {
        for (int day = 0; day < days; day++) {
            now = now.plus(Duration.ofDays(1));
            repository.collectGarbage();
        }
    }
}
