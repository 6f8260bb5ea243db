package io.davit.image;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.filesystem.TempDirectoryProvider;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/** Pulls base images and saves images. Closing it deletes its temporary files. */
public final class ImageBuilder implements AutoCloseable {

    private static final String ARCHIVE_SCHEME = "tar://";

    static {
        JibJson.ignoreUnknownProperties();
    }

    private final TempDirectoryProvider tempDirectories = new TempDirectoryProvider();
    private final Path parentDirectory;

    /** Never reused by another build: Jib detects changes by modification times, which are fixed here. */
    private final Path layerCacheDirectory;

    /** Keeps temporary files in the given directory, because the system's may be small or mounted {@code noexec}. */
    public ImageBuilder(Path parentDirectory) throws IOException {
        this.parentDirectory = Files.createDirectories(parentDirectory.toAbsolutePath());
        this.layerCacheDirectory = createTempDirectory();
    }

    public Path createTempDirectory() throws IOException {
        return tempDirectories.newDirectory(parentDirectory);
    }

    /**
     * Pulls an image once, so that everything built from it matches even if its tag moves.
     *
     * @param image a reference or {@code tar://FILE}, in which <code>{arch}</code> stands for the architecture
     */
    public SavedImage pull(String image, Architecture architecture) throws IOException {
        String source = image.replace("{arch}", architecture.toString());
        Path file = createTempDirectory().resolve("image.tar");
        Containerizer target = tarContainerizer(file, ImageRegistry.parseReference("base"));
        JibContainerBuilder base;
        if (source.startsWith(ARCHIVE_SCHEME)) {
            Path archive = Path.of(source.substring(ARCHIVE_SCHEME.length()));
            if (!Files.isRegularFile(archive)) {
                throw new ImageBuildException("the image archive " + archive + " does not exist");
            }
            base = Jib.from(TarImage.at(archive));
        } else {
            ImageReference reference = ImageRegistry.parseReference(source);
            base = Jib.from(RegistryImage.named(reference)
                    .addCredentialRetriever(() -> ImageRegistry.findDockerCredential(reference)));
            target.setAllowInsecureRegistries(ImageRegistry.isLoopback(reference))
                    .setBaseImageLayersCache(Containerizer.DEFAULT_BASE_CACHE_DIRECTORY);
        }
        String platform = "linux/" + architecture;
        containerize(
                base.setPlatforms(Set.of(architecture.platform())),
                target,
                "cannot pull %s for %s".formatted(source, platform));
        SavedImage pulled = SavedImage.read(file);
        if (!pulled.platform().equals(platform)) {
            throw new ImageBuildException("%s is for %s, not %s; use a multi-platform image, or set davit.platforms"
                    .formatted(source, pulled.platform(), platform));
        }
        return pulled;
    }

    /** Saves an image that runs as {@link Layers#IMAGE_USER}. */
    public SavedImage save(JibContainerBuilder image, ImageReference name, Path file) throws IOException {
        containerize(image.setUser(Layers.IMAGE_USER), tarContainerizer(file, name), "cannot build " + name);
        return SavedImage.read(file);
    }

    private Containerizer tarContainerizer(Path file, ImageReference name) {
        return Containerizer.to(TarImage.at(file).named(name))
                .setApplicationLayersCache(layerCacheDirectory)
                .setBaseImageLayersCache(layerCacheDirectory);
    }

    private static void containerize(JibContainerBuilder image, Containerizer target, String failureMessage)
            throws IOException {
        try {
            image.containerize(target);
        } catch (ExecutionException e) {
            throw new ImageBuildException(failureMessage, Objects.requireNonNullElse(e.getCause(), e));
        } catch (IOException | RegistryException | CacheDirectoryCreationException e) {
            throw new ImageBuildException(failureMessage, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(failureMessage);
        }
    }

    @Override
    public void close() {
        tempDirectories.close();
    }
}
