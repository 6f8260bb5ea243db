package io.davit.distribution;

import com.google.cloud.tools.jib.api.JibContainerBuilder;
import io.davit.image.Architecture;
import io.davit.image.ImageBuildException;
import io.davit.image.ImageBuilder;
import io.davit.image.ImageFileSystem;
import io.davit.image.JavaBaseImage;
import io.davit.image.SavedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The configured base images, from a registry or from archives. */
record PulledBaseImages(
        ImageBuildConfig build, ImageBuilder builder, Architecture architecture, JavaBaseImage javaBaseImage)
        implements BaseImages {

    static PulledBaseImages pull(ImageBuildConfig build, ImageBuilder builder, Architecture architecture)
            throws IOException {
        SavedImage image = builder.pull(build.baseImage(), architecture);
        return new PulledBaseImages(
                build, builder, architecture, JavaBaseImage.inspect(image, JAVA_VERSION, build.aotEnabled(), builder));
    }

    @Override
    public JibContainerBuilder controlPlaneBuilder() throws IOException {
        if (javaBaseImage.usesMusl()
                || javaBaseImage.fileSystem().findExecutable("sh").isEmpty()) {
            throw new ImageBuildException("davit.baseImage: the image davit needs a base with sh and glibc;"
                    + " use another base, or omit davit from davit.images");
        }
        return javaBaseImage.image().toBuilder();
    }

    @Override
    public JibContainerBuilder dataMoverBuilder() throws IOException {
        SavedImage base = builder.pull(build.dataMoverBaseImage(), architecture);
        ImageFileSystem files = new ImageFileSystem(base);
        for (String program : List.of("sh", "tar", "find", "stat")) {
            if (files.findExecutable(program)
                    .filter(path -> !path.endsWith("/busybox"))
                    .isEmpty()) {
                throw new ImageBuildException(
                        "davit.dataMoverBaseImage: %s lacks %s; it needs sh, and GNU tar, coreutils and findutils"
                                .formatted(build.dataMoverBaseImage(), program));
            }
        }
        ImageFileSystem restic = new ImageFileSystem(builder.pull(build.resticImage(), architecture));
        Path root = builder.createTempDirectory().resolve("restic");
        restic.copy(
                restic.findExecutable("restic")
                        .orElseThrow(() -> new ImageBuildException(
                                "davit.resticImage: " + build.resticImage() + " has no restic on its PATH")),
                root.resolve("usr/bin/restic"));
        Files.copy(
                build.sourcePath("restic.copyright"),
                Files.createDirectories(root.resolve("usr/share/doc/restic")).resolve("copyright"));
        Path home = Files.createDirectories(BundledApplication.installDirectoryIn(root));
        for (String name : List.of("LICENSE", "NOTICE")) {
            Files.copy(build.checkoutDirectory().resolve(name), home.resolve(name));
        }
        return base.toBuilder().addFileEntriesLayer(build.layers().createLayer(root));
    }
}
