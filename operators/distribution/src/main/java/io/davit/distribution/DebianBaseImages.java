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

    private static final int MAX_LINKS = 8;

    private final Build build;
    private final JavaBaseImage java;

    /** Saves {@code davit-base}. Users' operators can build on it, so it has no labels that they would inherit. */
    DebianBaseImages(Build build, ImageBuilder builder) throws IOException {
        this.build = build;
        SavedImage image = builder.save(
                librariesImage()
                        .addFileEntriesLayer(layer("runtime"))
                        .addEnvironmentVariable("PATH", Application.HOME + "/runtime/bin:/usr/bin:/bin")
                        .addEnvironmentVariable("LANG", "C.UTF-8")
                        .setCreationTime(build.time()),
                build.localName("davit-base"),
                build.archivePath("davit-base", Architecture.ofThisMachine()));
        this.java = JavaBaseImage.inspect(image, JAVA_VERSION, build.aot(), builder);
    }

    @Override
    public JavaBaseImage java() {
        return java;
    }

    @Override
    public JibContainerBuilder controlPlane() throws IOException {
        return java.image().toBuilder().addFileEntriesLayer(layer("shell"));
    }

    @Override
    public JibContainerBuilder dataMover() throws IOException {
        return librariesImage()
                .addFileEntriesLayer(layer("shell"))
                .addFileEntriesLayer(layer("data-mover"))
                .addEnvironmentVariable("PATH", "/usr/bin:/bin");
    }

    private JibContainerBuilder librariesImage() throws IOException {
        return Jib.fromScratch()
                .setPlatforms(Set.of(Architecture.ofThisMachine().platform()))
                .addFileEntriesLayer(layer("base"))
                .addFileEntriesLayer(build.layers().writableDirectory("/home/davit"));
    }

    private FileEntriesLayer layer(String name) throws IOException {
        Path root = build.target().resolve("layers").resolve(name);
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
                            build.time());
                }
            }
        }
        return layer.build();
    }

    /** Jib can only copy a link's target. An absolute link refers to a file in the image, not on this machine. */
    private static Path followLinks(Path root, Path file) throws IOException {
        Path reached = file;
        for (int links = 0; links < MAX_LINKS && Files.isSymbolicLink(reached); links++) {
            Path target = Files.readSymbolicLink(reached);
            reached = target.isAbsolute()
                    ? root.resolve(target.toString().substring(1))
                    : reached.resolveSibling(target).normalize();
        }
        return reached;
    }
}
