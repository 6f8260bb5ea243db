package io.davit.distribution;

import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import io.davit.image.Architecture;
import io.davit.image.ImageBuilder;
import io.davit.image.JavaBaseImage;
import io.davit.image.SavedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** The bases that {@code src/main/sh/base} has unpacked from this machine's Debian packages and JDK. They need no registry. */
final class DebianBaseImages implements BaseImages {

    private static final int MAX_SYMLINK_DEPTH = 8;

    private final ImageBuildConfig build;
    private final JavaBaseImage javaBaseImage;

    /** Saves {@code davit-base}. Users' operators can build on it, so it has no labels that they would inherit. */
    DebianBaseImages(ImageBuildConfig build, ImageBuilder builder) throws IOException {
        this.build = build;
        SavedImage image = builder.save(
                librariesImageBuilder()
                        .addFileEntriesLayer(createLayer("runtime"))
                        .addEnvironmentVariable(
                                "PATH", BundledApplication.INSTALL_DIRECTORY + "/runtime/bin:/usr/bin:/bin")
                        .addEnvironmentVariable("LANG", "C.UTF-8")
                        .setCreationTime(build.creationTime()),
                build.localReference("davit-base"),
                build.archivePath("davit-base", Architecture.ofHost()));
        this.javaBaseImage = JavaBaseImage.inspect(image, JAVA_VERSION, build.aotEnabled(), builder);
    }

    @Override
    public JavaBaseImage javaBaseImage() {
        return javaBaseImage;
    }

    @Override
    public JibContainerBuilder controlPlaneBuilder() throws IOException {
        return javaBaseImage.image().toBuilder().addFileEntriesLayer(createLayer("shell"));
    }

    @Override
    public JibContainerBuilder dataMoverBuilder() throws IOException {
        return librariesImageBuilder()
                .addFileEntriesLayer(createLayer("shell"))
                .addFileEntriesLayer(createLayer("data-mover"))
                .addEnvironmentVariable("PATH", "/usr/bin:/bin");
    }

    private JibContainerBuilder librariesImageBuilder() throws IOException {
        return Jib.fromScratch()
                .setPlatforms(Set.of(Architecture.ofHost().platform()))
                .addFileEntriesLayer(createLayer("base"))
                .addFileEntriesLayer(build.layers().createWritableDirectoryLayer("/home/davit"));
    }

    private FileEntriesLayer createLayer(String name) throws IOException {
        Path root = build.targetDirectory().resolve("layers").resolve(name);
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.skip(1).sorted().toList()) {
                String path = "/" + root.relativize(file);
                Path content = followLinks(root, file);
                if (Files.exists(content)) {
                    String mode = Files.isExecutable(content) ? "755" : "644";
                    layer.addEntry(
                            content,
                            AbsoluteUnixPath.get(path),
                            FilePermissions.fromOctalString(path.equals("/tmp") ? "777" : mode),
                            build.creationTime());
                }
            }
        }
        return layer.build();
    }

    /** Jib can only copy a link's target. An absolute link refers to a file in the image, not on this machine. */
    private static Path followLinks(Path root, Path file) throws IOException {
        Path reached = file;
        for (int links = 0; links < MAX_SYMLINK_DEPTH && Files.isSymbolicLink(reached); links++) {
            Path target = Files.readSymbolicLink(reached);
            reached = target.isAbsolute()
                    ? root.resolve(target.toString().substring(1))
                    : reached.resolveSibling(target).normalize();
        }
        return reached;
    }
}
