package io.davit.cri.pods;

import io.davit.cri.api.CriClient;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the images that the agent pulled, with one marker file each. Only these are garbage collected, because a
 * loaded image may exist nowhere else.
 */
final class ImageGarbageCollector {

    private static final Logger LOG = LoggerFactory.getLogger(ImageGarbageCollector.class);
    private static final double GC_HIGH_THRESHOLD = 0.85;
    private static final double GC_LOW_THRESHOLD = 0.80;
    private static final Duration GC_MINIMUM_AGE = Duration.ofMinutes(2);

    private final Path markerDirectory;
    private final CriClient cri;

    ImageGarbageCollector(Path markerDirectory, CriClient cri) {
        this.markerDirectory = markerDirectory;
        this.cri = cri;
    }

    void markPulled(String id) {
        try {
            Files.writeString(Files.createDirectories(markerDirectory).resolve(id), "");
        } catch (IOException e) {
            LOG.warn("The image {} will not be garbage collected: {}", id, e.toString());
        }
    }

    /** Removes unused images, oldest first, when the image file system is 85% full, until it is 80% full. */
    void garbageCollect(Instant now) throws IOException {
        if (Files.isDirectory(markerDirectory)) {
            FileStore disk = Files.getFileStore(cri.imageFsMountPoint());
            long used = disk.getTotalSpace() - disk.getUsableSpace();
            if (used >= GC_HIGH_THRESHOLD * disk.getTotalSpace()) {
                freeSpace(used - (long) (GC_LOW_THRESHOLD * disk.getTotalSpace()), now);
            }
        }
    }

    synchronized void freeSpace(long bytes, Instant now) throws IOException {
        Set<String> inUse = cri.listContainers("").stream()
                .map(CriClient.ContainerSummary::imageId)
                .collect(Collectors.toSet());
        for (CriClient.Image image : selectImagesToRemove(cri.listImages(), inUse, bytes, now)) {
            LOG.info("Removing image {} to free {} bytes", image.names(), image.sizeBytes());
            cri.removeImage(image.id());
            Files.delete(markerDirectory.resolve(image.id()));
        }
    }

    /** Returns the images to remove to free the given number of bytes. */
    List<CriClient.Image> selectImagesToRemove(List<CriClient.Image> all, Set<String> inUse, long bytes, Instant now) {
        ToLongFunction<CriClient.Image> pulledAt =
                image -> markerDirectory.resolve(image.id()).toFile().lastModified();
        List<CriClient.Image> selected = new ArrayList<>();
        long missing = bytes;
        for (CriClient.Image image :
                all.stream().sorted(Comparator.comparingLong(pulledAt)).toList()) {
            long at = pulledAt.applyAsLong(image);
            boolean used = inUse.contains(image.id()) || image.names().stream().anyMatch(inUse::contains);
            if (missing > 0 && !used && at > 0 && at < now.minus(GC_MINIMUM_AGE).toEpochMilli()) {
                selected.add(image);
                missing -= image.sizeBytes();
            }
        }
        return selected;
    }
}
