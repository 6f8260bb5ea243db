package io.davit.app.project;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Davit's packages in the Maven repository of this machine, which projects need as long as their version is not published. */
final class InstalledPackages {

    private InstalledPackages() {}

    /** The command that installs those of this Davit, if they are missing. */
    static Optional<String> installation() {
        Path repository = Path.of(System.getProperty("user.home"), ".m2", "repository");
        Path jar = Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0])
                .toAbsolutePath();
        return installation(InstalledPackages.class.getPackage().getImplementationVersion(), repository, jar);
    }

    /**
     * The same.
     *
     * @param version null for a development build, which asks nobody to install it
     * @param jar somewhere in the checkout that it was built in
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
