package io.davit.app.project;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks for Davit's artifacts in the local Maven repository. New projects need them there while their version is
 * unpublished.
 */
final class InstalledPackages {

    private InstalledPackages() {}

    /** Returns the command that installs this version's artifacts, if they are missing. */
    static Optional<String> installation() {
        Path repository = Path.of(System.getProperty("user.home"), ".m2", "repository");
        Path jar = Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0])
                .toAbsolutePath();
        return installation(InstalledPackages.class.getPackage().getImplementationVersion(), repository, jar);
    }

    /**
     * Returns the command that installs the artifacts into a repository, if they are missing.
     *
     * @param version null for a development build, which needs no installation
     * @param jar a jar inside the checkout that built it
     */
    static Optional<String> installation(@Nullable String version, Path repository, Path jar) {
        if (version == null
                || !version.endsWith("-SNAPSHOT")
                || Files.exists(repository.resolve("io/davit/davit-bom").resolve(version))) {
            return Optional.empty();
        }
        Path checkout = jar;
        while (checkout != null && !Files.exists(checkout.resolve("mvnw"))) {
            checkout = checkout.getParent();
        }
        String where = checkout == null ? "Davit's sources" : checkout.toString();
        return Optional.of("(cd " + where + " && ./mvnw -q -Dquick -DskipTests install)");
    }
}
