package io.davit.distribution;

import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.Port;
import io.davit.image.Architecture;
import io.davit.image.Jvm;
import io.davit.image.Layers;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.commons.io.FileUtils;

/**
 * The files of a bundled Java application, in the root directories {@code application}, {@code native-ARCH} and {@code
 * cache}. The Debian package is built from the same directories.
 */
record BundledApplication(ImageBuildConfig build, String name, Path directory) {

    static final String INSTALL_DIRECTORY = "/usr/lib/davit";

    private static final String DATA_DIRECTORY = "/var/lib/davit";

    static Path installDirectoryIn(Path root) {
        return root.resolve(INSTALL_DIRECTORY.substring(1));
    }

    private Path installDirectory(String root) {
        return installDirectoryIn(directory.resolve(root));
    }

    private boolean isControlPlane() {
        return name.equals(ImageBuildConfig.CONTROL_PLANE_IMAGE);
    }

    /** Writes everything but the AOT cache. */
    void writeFiles() throws IOException {
        Path home = installDirectory("application");
        if (isControlPlane()) {
            FileUtils.copyToDirectory(
                    List.of(
                            build.davitJar().toFile(),
                            build.checkoutDirectory()
                                    .resolve("operators/davit/src/main/jvm.options")
                                    .toFile()),
                    home.toFile());
            FileUtils.copyToDirectory(build.davitJar().resolveSibling("lib").toFile(), home.toFile());
            extractRocksDb(home.resolve("lib"));
            // A checkout on Windows may have CRLF line endings.
            Files.writeString(
                    Files.createDirectories(directory.resolve("application/usr/bin"))
                            .resolve("davit"),
                    Files.readString(build.sourcePath("sh/davit")).replace("\r\n", "\n"));
        } else {
            String jar = "%s/target/%s-%s-application.jar"
                    .formatted(ImageBuildConfig.MODULE_BY_IMAGE.get(name), name, build.version());
            Jvm.current().extractJar(build.checkoutDirectory().resolve(jar), home.resolve("davit.jar"));
            Files.copy(build.sourcePath("operator.options"), home.resolve("jvm.options"));
        }
        Jvm.run(
                Jvm.current()
                        .command(
                                "-cp",
                                build.davitJar().toString(),
                                "io.davit.app.jvm.CacheableJars",
                                home.resolve("lib").toString()),
                "cannot rewrite the libraries of " + name);
        FileUtils.copyDirectory(
                build.targetDirectory().resolve("licenses").resolve(name).toFile(), home.toFile());
        build.layers().setModificationTimes(directory);
    }

    /** RocksDB's jar has 90 MB of native libraries for a dozen platforms. Each image gets only its own, extracted. */
    private void extractRocksDb(Path libraries) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(libraries, "rocksdbjni-*.jar")) {
            for (Path jar : jars) {
                try (FileSystem content = FileSystems.newFileSystem(jar);
                        DirectoryStream<Path> all = Files.newDirectoryStream(content.getPath("/"), "librocksdbjni*")) {
                    for (Architecture architecture : build.architectures()) {
                        String library = switch (architecture) {
                            case AMD64 -> "librocksdbjni-linux64.so";
                            case ARM64 -> "librocksdbjni-linux-aarch64.so";
                        };
                        Files.copy(
                                content.getPath(library),
                                Files.createDirectories(nativeLibraryDirectory(architecture))
                                        .resolve(library),
                                StandardCopyOption.REPLACE_EXISTING);
                    }
                    for (Path library : all) {
                        Files.delete(library);
                    }
                }
            }
        }
    }

    private Path nativeLibraryDirectory(Architecture architecture) {
        return installDirectory("native-" + architecture).resolve("native");
    }

    void trainAotCache(Jvm jvm, TrainingCluster cluster) throws IOException {
        Path home = installDirectory("application");
        Path cache = installDirectory("cache").resolve("davit.aot");
        String options = "@" + home.resolve("jvm.options");
        String jar = home.resolve("davit.jar").toString();
        if (isControlPlane()) {
            String libraries = "-Djava.library.path=" + nativeLibraryDirectory(Architecture.ofHost());
            jvm.trainAotCache(directory, cache, Map.of(), List.of(options, libraries, "-jar", jar, "train"));
        } else {
            jvm.trainAotCache(
                    directory,
                    cache,
                    Map.of("KUBECONFIG", cluster.kubeconfig().toString()),
                    List.of(options, "-Dspring.context.exit=onRefresh", "-jar", jar));
        }
    }

    /** Adds the layers, from the least to the most frequently changed, and the command. */
    void addTo(JibContainerBuilder image, Architecture architecture, boolean withCache) throws IOException {
        Layers layers = build.layers();
        if (isControlPlane()) {
            image.addFileEntriesLayer(layers.createWritableDirectoryLayer(DATA_DIRECTORY))
                    .addFileEntriesLayer(layers.createLayer(directory.resolve("native-" + architecture)))
                    .setEntrypoint("davit")
                    .setProgramArguments("up", "--bind-address", "0.0.0.0")
                    .setWorkingDirectory(AbsoluteUnixPath.get(DATA_DIRECTORY))
                    .addEnvironmentVariable("DAVIT_IMAGE_JAVA_OPTIONS", "-Djava.net.preferIPv6Addresses=system")
                    .addEnvironmentVariable("DAVIT_JAVA_OPTIONS", "-XX:MaxRAMPercentage=60")
                    .addExposedPort(Port.tcp(6443));
        } else {
            List<String> command = new ArrayList<>(List.of("java", "@" + INSTALL_DIRECTORY + "/jvm.options"));
            if (withCache) {
                command.add("-XX:AOTCache=" + INSTALL_DIRECTORY + "/davit.aot");
            }
            command.addAll(List.of("-jar", INSTALL_DIRECTORY + "/davit.jar"));
            image.setEntrypoint(command);
        }
        Predicate<String> thirdParty = path ->
                path.startsWith(INSTALL_DIRECTORY + "/lib/") && !path.startsWith(INSTALL_DIRECTORY + "/lib/davit-");
        image.addFileEntriesLayer(layers.createLayer(directory.resolve("application"), thirdParty))
                .addFileEntriesLayer(layers.createLayer(directory.resolve("application"), thirdParty.negate()))
                .addEnvironmentVariable("LANG", "C.UTF-8");
        if (withCache) {
            image.addFileEntriesLayer(layers.createLayer(directory.resolve("cache")));
        }
    }
}
