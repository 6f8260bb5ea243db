package io.davit.distribution;

import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;

/** Converts a directory to a reproducible image layer, independent of file owners and modification times. */
final class Layer {

    static final String USER = "1000:1000";

    private static final Set<String> OF_USER = Set.of("/home/davit", "/var/lib/davit");
    private static final int MOST_LINKS = 8;

    private Layer() {}

    static FileEntriesLayer of(Path root, Instant time) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(String.valueOf(root.getFileName()));
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.skip(1).sorted().toList()) {
                String place = "/" + root.relativize(file);
                Path content = followed(root, file);
                if (Files.exists(content)) {
                    layer.addEntry(
                            content,
                            AbsoluteUnixPath.get(place),
                            permissions(place, content),
                            time,
                            OF_USER.contains(place) ? USER : "");
                }
            }
        }
        return layer.build();
    }

    /**
     * Resolves a symbolic link, because Jib can only copy its target. An absolute link refers to a file in the image,
     * not on this machine.
     */
    private static Path followed(Path root, Path file) throws IOException {
        Path reached = file;
        for (int links = 0; links < MOST_LINKS && Files.isSymbolicLink(reached); links++) {
            Path target = Files.readSymbolicLink(reached);
            reached = target.isAbsolute()
                    ? root.resolve(target.toString().substring(1))
                    : reached.resolveSibling(target).normalize();
        }
        return reached;
    }

    private static FilePermissions permissions(String place, Path content) {
        if (place.equals("/tmp")) {
            return FilePermissions.fromOctalString("777");
        }
        return FilePermissions.fromOctalString(Files.isExecutable(content) ? "755" : "644");
    }
}
