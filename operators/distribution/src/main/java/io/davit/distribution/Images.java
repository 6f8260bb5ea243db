package io.davit.distribution;

import com.google.cloud.tools.jib.api.JibContainerBuilder;
import io.davit.image.Architecture;
import io.davit.image.ImageBuildException;
import io.davit.image.ImageBuilder;
import io.davit.image.ImageRegistry;
import io.davit.image.Jvm;
import io.davit.image.SavedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.io.FileUtils;

/** Saves the bundled images for each architecture. If a registry is set, pushes them after all have been built. */
public final class Images {

    private final ImageBuildConfig build;
    private final ImageBuilder builder;
    private final TrainingCluster cluster;
    private final Map<Architecture, BaseImages> baseImagesByArchitecture = new EnumMap<>(Architecture.class);
    private final Map<String, Map<Architecture, SavedImage>> savedImages = new ConcurrentSkipListMap<>();

    private Images(ImageBuildConfig build, ImageBuilder builder, TrainingCluster cluster) {
        this.build = build;
        this.builder = builder;
        this.cluster = cluster;
    }

    /** Reads the parameters from system properties. */
    public static void main(String... arguments) throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
        try {
            run(ImageBuildConfig.of(System.getProperties()));
        } catch (ImageBuildException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(1);
        }
    }

    static void run(ImageBuildConfig build) throws IOException, InterruptedException {
        Path digests = build.targetDirectory().resolve("image-digests.txt");
        Path directory = build.targetDirectory().resolve("images");
        Files.deleteIfExists(digests);
        FileUtils.deleteDirectory(directory.toFile());
        try (ImageBuilder builder = new ImageBuilder(directory);
                TrainingCluster cluster = new TrainingCluster(build.davitJar(), builder.createTempDirectory())) {
            Images images = new Images(build, builder, cluster);
            images.prepareBaseImages();
            images.saveAll();
            if (!build.registry().isEmpty()) {
                Files.write(digests, images.pushAll());
            }
        }
    }

    private void prepareBaseImages() throws IOException {
        for (Architecture architecture : build.architectures()) {
            if (build.usesDebianPackages()) {
                BaseImages debian = new DebianBaseImages(build, builder);
                baseImagesByArchitecture.put(architecture, debian);
                savedImages.put(
                        "davit-base",
                        Map.of(architecture, debian.javaBaseImage().image()));
            } else {
                baseImagesByArchitecture.put(architecture, PulledBaseImages.pull(build, builder, architecture));
            }
        }
    }

    private void saveAll() throws IOException, InterruptedException {
        try (ExecutorService executor = Executors.newCachedThreadPool()) {
            List<Future<?>> tasks = new ArrayList<>();
            for (String name : build.images()) {
                tasks.add(executor.submit(() -> savedImages.put(name, save(name))));
            }
            if (build.usesDebianPackages() && !build.images().contains(ImageBuildConfig.CONTROL_PLANE_IMAGE)) {
                tasks.add(executor.submit(
                        () -> prepareApplication(ImageBuildConfig.CONTROL_PLANE_IMAGE))); // for the Debian package
            }
            for (Future<?> task : tasks) {
                task.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
    }

    private Map<Architecture, SavedImage> save(String name) throws IOException {
        Map<Architecture, SavedImage> images = new EnumMap<>(Architecture.class);
        BundledApplication application = null;
        for (var entry : baseImagesByArchitecture.entrySet()) {
            Architecture architecture = entry.getKey();
            BaseImages base = entry.getValue();
            JibContainerBuilder image;
            if (name.equals(ImageBuildConfig.DATA_MOVER_IMAGE)) {
                image = base.dataMoverBuilder().setEntrypoint(List.of()).setProgramArguments("sh");
            } else {
                image = name.equals(ImageBuildConfig.CONTROL_PLANE_IMAGE)
                        ? base.controlPlaneBuilder()
                        : base.javaBaseImage().image().toBuilder();
                if (application == null) {
                    application = prepareApplication(name);
                }
                application.addTo(
                        image, architecture, base.javaBaseImage().trainingJvm().isPresent());
            }
            image.setCreationTime(build.creationTime())
                    .addLabel("org.opencontainers.image.title", name)
                    .addLabel("org.opencontainers.image.version", build.version())
                    .addLabel("org.opencontainers.image.licenses", "Apache-2.0");
            Path file = build.archivePath(name, architecture);
            images.put(architecture, builder.save(image, build.localReference(name), file));
            System.out.println("Saved " + file);
        }
        return images;
    }

    private BundledApplication prepareApplication(String name) throws IOException {
        Path parent =
                build.usesDebianPackages() ? build.targetDirectory().resolve("layers") : builder.createTempDirectory();
        BundledApplication application = new BundledApplication(build, name, parent.resolve(name));
        application.writeFiles();
        Optional<Jvm> jvm = Optional.ofNullable(baseImagesByArchitecture.get(Architecture.ofHost()))
                .flatMap(base -> base.javaBaseImage().trainingJvm());
        if (jvm.isPresent()) {
            application.trainAotCache(jvm.get(), cluster);
        }
        return application;
    }

    private List<String> pushAll() throws IOException {
        List<String> references = new ArrayList<>();
        for (var image : savedImages.entrySet()) {
            references.add(ImageRegistry.push(build.remoteReference(image.getKey()), image.getValue()));
            System.out.println("Pushed " + references.getLast());
        }
        return references;
    }
}
