package io.davit.distribution;

import com.google.cloud.tools.jib.api.ImageReference;
import io.davit.image.Architecture;
import io.davit.image.ImageBuildException;
import io.davit.image.ImageRegistry;
import io.davit.image.Layers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The parameters of an image build, which the module's POM documents, and its directories. */
record ImageBuildConfig(
        Path checkoutDirectory,
        Path targetDirectory,
        String version,
        Instant creationTime,
        List<String> images,
        Set<Architecture> architectures,
        String baseImage,
        String dataMoverBaseImage,
        String resticImage,
        String registry,
        boolean aotEnabled) {

    static final String CONTROL_PLANE_IMAGE = "davit";
    static final String DATA_MOVER_IMAGE = "davit-backup-data-mover";

    /** The module of each Java application, by image name. */
    static final Map<String, String> MODULE_BY_IMAGE = Map.of(
            "davit",
            "operators/davit",
            "davit-admission-webhooks",
            "admission-webhooks",
            "davit-backup",
            "operators/backup",
            "davit-etcd-snapshot",
            "operators/etcd-snapshot",
            "davit-hpa",
            "operators/hpa");

    static ImageBuildConfig of(Properties properties) throws ImageBuildException {
        UnaryOperator<String> value = name -> properties.getProperty("davit." + name, "");
        String platforms = value.apply("platforms");
        if (platforms.isEmpty()) {
            platforms =
                    value.apply("baseImage").isEmpty() ? "linux/" + Architecture.ofHost() : "linux/amd64,linux/arm64";
        }
        ImageBuildConfig build = new ImageBuildConfig(
                Path.of(value.apply("checkout")).toAbsolutePath().normalize(),
                Path.of(value.apply("target")).toAbsolutePath(),
                value.apply("version"),
                Instant.parse(value.apply("timestamp")),
                Stream.of(value.apply("images").split(","))
                        .map(String::strip)
                        .distinct()
                        .toList(),
                Architecture.parse(platforms),
                value.apply("baseImage"),
                value.apply("dataMoverBaseImage"),
                value.apply("resticImage"),
                value.apply("registry"),
                !value.apply("aot").equals("false"));
        build.validate();
        return build;
    }

    private void validate() throws ImageBuildException {
        for (String image : images) {
            if (!MODULE_BY_IMAGE.containsKey(image) && !image.equals(DATA_MOVER_IMAGE)) {
                throw new ImageBuildException("davit.images: unknown image \"" + image + "\"");
            }
            if (!registry.isEmpty()) {
                remoteReference(image);
            }
        }
        if (usesDebianPackages() && !architectures.equals(Set.of(Architecture.ofHost()))) {
            throw new ImageBuildException("davit.platforms: set davit.baseImage to build for another architecture");
        }
    }

    boolean usesDebianPackages() {
        return baseImage.isEmpty();
    }

    Layers layers() {
        return new Layers(creationTime);
    }

    Path sourcePath(String name) {
        return checkoutDirectory.resolve("operators/distribution/src/main").resolve(name);
    }

    Path davitJar() {
        return checkoutDirectory.resolve("operators/davit/target/davit/davit.jar");
    }

    Path archivePath(String image, Architecture architecture) {
        return targetDirectory.resolve(
                usesDebianPackages()
                        ? "dist/%s-%s.tar".formatted(image, version)
                        : "images/%s-%s-%s.tar".formatted(image, version, architecture));
    }

    ImageReference localReference(String image) throws ImageBuildException {
        return ImageRegistry.parseReference(image + ":" + version);
    }

    ImageReference remoteReference(String image) throws ImageBuildException {
        return ImageRegistry.parseReference(registry + "/" + image + ":" + version);
    }
}
