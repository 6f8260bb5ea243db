package io.davit.development;

import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Locates a project's build output directory, which is specific to the project and ignored by Git. */
final class BuildDirectory {

    /** Maven's directory, with classes one level below, and Gradle's, with classes three levels below. */
    private static final Set<String> BUILD_DIRECTORY_NAMES = Set.of("target", "build");

    private static final int MAX_DEPTH = 3;

    private BuildDirectory() {}

    /** Returns the build directory that contains the class, or otherwise {@code .davit} in the working directory. */
    static Path locate(@Nullable Class<?> application) {
        CodeSource source =
                application == null ? null : application.getProtectionDomain().getCodeSource();
        if (source != null && source.getLocation().getProtocol().equals("file")) {
            Path directory =
                    Path.of(URI.create(source.getLocation().toString())).getParent();
            for (int level = 0; level < MAX_DEPTH && directory != null; level++) {
                if (BUILD_DIRECTORY_NAMES.stream().anyMatch(directory::endsWith)) {
                    return directory;
                }
                directory = directory.getParent();
            }
        }
        return Path.of(".davit").toAbsolutePath();
    }
}
