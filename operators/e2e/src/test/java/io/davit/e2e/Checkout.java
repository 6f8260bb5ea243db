package io.davit.e2e;

import static io.davit.e2e.Terminal.quote;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/** The checkout under test, and what the build has produced in it. */
public final class Checkout {

    public static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    public static final String VERSION = System.getProperty("davit.version");

    /** The {@code davit} command, without the launcher's own build. */
    public static final String DAVIT_COMMAND = davitCommandOf(ROOT);

    private Checkout() {}

    /** A packaged image or chart, such as {@code davit-backup} with the extension {@code tar}; quoted for the shell. */
    public static String artifactPath(String name, String extension) {
        return quote(ROOT.resolve("operators/distribution/target/dist/%s-%s.%s".formatted(name, VERSION, extension)));
    }

    /** A script that starts real Kubernetes; quoted for the shell. */
    public static String scriptPath(String name) {
        return quote(ROOT.resolve("operators/e2e/src/test/sh").resolve(name));
    }

    /** A terminal in the checkout. No variable names a cluster. */
    public static Terminal newTerminal() {
        return new Terminal(ROOT, environment());
    }

    /** A terminal in a directory that has only {@code ./davit}. Maven resolves Davit's artifacts from this build. */
    public static Terminal newProjectTerminal(Path temp) throws IOException {
        return newProjectTerminal(temp, ROOT);
    }

    /** Like {@link #newProjectTerminal(Path)}, but with the newest release, which is built if necessary. */
    public static Terminal newProjectTerminalOfLastRelease(Path temp) throws IOException, InterruptedException {
        String release = newTerminal()
                .run(
                        ".ci/upgrades --prepare >/dev/null 2>&1 && echo \"${XDG_CACHE_HOME:-$HOME/.cache}/davit-ci/releases/$(tail -n 1 .ci/releases)\"");
        return newProjectTerminal(temp, Path.of(release.strip()));
    }

    private static Terminal newProjectTerminal(Path temp, Path build) throws IOException {
        Path packages = temp.resolve("packages");
        new BuiltArtifacts(build, VERSION).installInto(packages);
        Path checkout = Files.createDirectory(temp.resolve("checkout"));
        Path davit =
                Files.writeString(checkout.resolve("davit"), "#!/bin/sh\nexec " + davitCommandOf(build) + " \"$@\"\n");
        Files.setPosixFilePermissions(davit, PosixFilePermissions.fromString("rwx------"));
        Map<String, String> variables = environment();
        variables.put(
                "MAVEN_ARGS",
                "-Dmaven.repo.local=%s -Dmaven.repo.local.tail=%s,%s -Ddavit.version=%s"
                        .formatted(
                                System.getProperty("maven.repository"),
                                packages,
                                System.getProperty("maven.repository.tail"),
                                BuiltArtifacts.INSTALLED_VERSION));
        return new Terminal(checkout, variables);
    }

    private static String davitCommandOf(Path build) {
        return "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -jar "
                + quote(build.resolve("operators/davit/target/davit/davit.jar"));
    }

    private static Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.keySet().removeIf(name -> name.matches("(KUBE|DAVIT|SPRING|MAVEN_(?!USER_HOME)|AWS_|HELM_).*"));
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        return variables;
    }
}
