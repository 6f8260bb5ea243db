package io.davit.distribution;

import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.ImageReference;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainer;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import com.google.cloud.tools.jib.frontend.CredentialRetrieverFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Assembles the layers that {@code src/main/sh/build} produced into images, and saves or pushes them. */
public final class Images {

    private static final String HOME = "/usr/lib/davit";
    private static final String DATA = "/var/lib/davit";
    private static final String DATA_MOVER = "davit-backup-data-mover";

    private final Path target;
    private final Path layers;
    private final String version;
    private final Instant time;

    private Images(Path target, String version, Instant time) {
        this.target = target;
        this.layers = target.resolve("layers");
        this.version = version;
        this.time = time;
    }

    /**
     * Takes the build directory, the version, the timestamp for all files, and comma-separated image names. The {@code
     * davit.registry} property sets the registry to push to.
     */
    public static void main(String... arguments) throws Exception {
        Images images = new Images(Path.of(arguments[0]), arguments[1], Instant.parse(arguments[2]));
        // The base comes first, so that the others find its compressed layers in the cache.
        images.write("davit-base", images.base());
        try (ExecutorService executor =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            List<Future<JibContainer>> builds = Stream.of(arguments[3].split(","))
                    .map(name -> executor.submit(() -> images.write(name, images.named(name))))
                    .toList();
            for (Future<JibContainer> build : builds) {
                build.get();
            }
        }
    }

    private JibContainerBuilder named(String name) throws IOException {
        return switch (name) {
            case "davit" -> controlPlane();
            case DATA_MOVER -> dataMover();
            default -> operator(name);
        };
    }

    private JibContainerBuilder libraries() throws IOException {
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        return Jib.fromScratch()
                .setPlatforms(Set.of(new Platform(architecture, "linux")))
                .setCreationTime(time)
                .addFileEntriesLayer(Layer.of(layers.resolve("base"), time))
                .setUser(Layer.USER);
    }

    /**
     * Returns the Java-only base image. Users' operators can build on it, so it has no labels that they would inherit.
     */
    private JibContainerBuilder base() throws IOException {
        return libraries()
                .addFileEntriesLayer(Layer.of(layers.resolve("runtime"), time))
                .addEnvironmentVariable("PATH", HOME + "/runtime/bin:/usr/bin:/bin")
                .addEnvironmentVariable("LANG", "C.UTF-8");
    }

    /** Returns the data mover image: a shell, restic and GNU tar, without Java. */
    private JibContainerBuilder dataMover() throws IOException {
        return labeled(DATA_MOVER, libraries())
                .addFileEntriesLayer(Layer.of(layers.resolve("shell"), time))
                .addFileEntriesLayer(Layer.of(layers.resolve("data-mover"), time))
                .addEnvironmentVariable("PATH", "/usr/bin:/bin")
                .setProgramArguments("sh");
    }

    private JibContainerBuilder controlPlane() throws IOException {
        return with("davit", base().addFileEntriesLayer(Layer.of(layers.resolve("shell"), time)))
                .setEntrypoint("davit")
                .setProgramArguments("up", "--bind-address", "0.0.0.0")
                .setWorkingDirectory(AbsoluteUnixPath.get(DATA))
                .addEnvironmentVariable("DAVIT_JAVA_OPTIONS", "-XX:MaxRAMPercentage=60")
                .addExposedPort(Port.tcp(6443));
    }

    private JibContainerBuilder operator(String name) throws IOException {
        List<String> command = new ArrayList<>(List.of("java", "@" + HOME + "/jvm.options"));
        if (Files.exists(layers.resolve(name + "/cache" + HOME + "/davit.aot"))) {
            command.add("-XX:AOTCache=" + HOME + "/davit.aot");
        }
        command.addAll(List.of("-jar", HOME + "/davit.jar"));
        return with(name, base()).setEntrypoint(command);
    }

    private JibContainerBuilder with(String name, JibContainerBuilder image) throws IOException {
        for (String layer : List.of("libraries", "application", "cache")) {
            image.addFileEntriesLayer(Layer.of(layers.resolve(name).resolve(layer), time));
        }
        return labeled(name, image);
    }

    private JibContainerBuilder labeled(String name, JibContainerBuilder image) {
        return image.addLabel("org.opencontainers.image.title", name)
                .addLabel("org.opencontainers.image.version", version)
                .addLabel("org.opencontainers.image.licenses", "Apache-2.0");
    }

    private JibContainer write(String name, JibContainerBuilder image) throws Exception {
        Path cache = layers.resolve("compressed");
        var written = image.containerize(
                destination(name).setApplicationLayersCache(cache).setBaseImageLayersCache(cache));
        System.out.println(written.getTargetImage() + " " + written.getImageId());
        return written;
    }

    private Containerizer destination(String name) throws InvalidImageReferenceException {
        String registry = System.getProperty("davit.registry", "");
        if (registry.isEmpty()) {
            Path file = target.resolve("dist").resolve(name + "-" + version + ".tar");
            return Containerizer.to(TarImage.at(file).named(name + ":" + version));
        }
        ImageReference reference = ImageReference.parse(registry + "/" + name + ":" + version);
        CredentialRetrieverFactory credentials = CredentialRetrieverFactory.forImage(reference, event -> {});
        boolean local = Set.of("localhost", "127.0.0.1")
                .contains(reference.getRegistry().split(":")[0]);
        return Containerizer.to(RegistryImage.named(reference).addCredentialRetriever(credentials.dockerConfig()))
                .setAllowInsecureRegistries(local);
    }
}
