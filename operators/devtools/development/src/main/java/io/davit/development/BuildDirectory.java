package io.davit.development;

import java.net.URI;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Where a project's build keeps what it makes: each project has its own, and Git ignores it. */
final class BuildDirectory {

    /** Of Maven, with the classes one level below, and of Gradle, with three. */
    private static final Set<String> NAMES = Set.of("target", "build");

    private static final int LEVELS = 3;

    private BuildDirectory() {}

    /** The one that holds the class; where there is none, {@code .davit} in the working directory. */
    static Path of(@Nullable Class<?> application) {
        CodeSource source =
                application == null ? null : application.getProtectionDomain().getCodeSource();
        if (source != null && source.getLocation().getProtocol().equals("file")) {
            Path directory =
                    Path.of(URI.create(source.getLocation().toString())).getParent();
            for (int level = 0; level < LEVELS && directory != null; level++) {
                if (NAMES.stream().anyMatch(directory::endsWith)) {
                    return directory;
                }
                directory = directory.getParent();
            }
        }
        return Path.of(".davit").toAbsolutePath();
    }
}
