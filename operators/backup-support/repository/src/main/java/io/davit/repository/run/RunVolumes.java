package io.davit.repository.run;

import io.davit.repository.restic.StoredVolume;
import io.davit.repository.restic.VolumeRepositories;
import io.davit.repository.restic.VolumeWriter;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/** The restic backups of a run that is being written. Thread-safe. */
public final class RunVolumes implements VolumeWriter.Listener {

    private final VolumeRepositories repositories;
    private final RunCatalog catalog;
    private final RunStorageId storageId;
    private final WriterMarker marker;
    private final Supplier<Predicate<String>> pendingDeletionFilterLoader;
    private final Queue<VolumeWriter> writers = new ConcurrentLinkedQueue<>();
    private final Queue<StoredVolume> finishedVolumes = new ConcurrentLinkedQueue<>();
    private final AtomicLong storedBytes = new AtomicLong();

    /** @param pendingDeletionFilterLoader reads which files garbage collection may delete */
    public RunVolumes(
            VolumeRepositories repositories,
            RunCatalog catalog,
            RunStorageId storageId,
            WriterMarker marker,
            Supplier<Predicate<String>> pendingDeletionFilterLoader) {
        this.repositories = repositories;
        this.catalog = catalog;
        this.storageId = storageId;
        this.marker = marker;
        this.pendingDeletionFilterLoader = pendingDeletionFilterLoader;
    }

    VolumeWriter beginVolume(String volume, RunId id, Optional<Origin> origin, Instant started) {
        String folder = repositories.folderFor(
                storageId.seriesPrefix(), origin.map(Origin::cluster).orElse(""), volume);
        Optional<VolumeWriter.ParentBackup> parent = catalog.list(storageId.seriesPrefix()).readableRuns().stream()
                .flatMap(run -> run.volumes().stream()
                        .filter(each -> each.repository().equals(folder))
                        .map(each -> new VolumeWriter.ParentBackup(each, run.started())))
                .findFirst();
        VolumeWriter writer = repositories.beginBackup(
                folder,
                new VolumeWriter.RunContext(volume, id.toString(), storageId.writerId(), started, this),
                parent,
                pendingDeletionFilterLoader.get());
        writers.add(writer);
        return writer;
    }

    @Override
    public void onStored(long bytes) {
        storedBytes.addAndGet(bytes);
        marker.renew();
    }

    @Override
    public void onFinished(StoredVolume volume) {
        finishedVolumes.add(volume);
    }

    long totalBytes() {
        return finishedVolumes.stream().mapToLong(StoredVolume::bytes).sum();
    }

    long storedBytes() {
        return storedBytes.get();
    }

    void writeTo(ObjectNode metadata) {
        finishedVolumes.forEach(volume -> volume.writeTo(metadata));
    }

    void onCommitted() {
        finishedVolumes.forEach(repositories::markCommitted);
    }

    void close() {
        writers.forEach(VolumeWriter::close);
    }
}
