package io.davit.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * A base image with a Java runtime.
 *
 * @param usesMusl whether the runtime uses musl instead of glibc
 * @param trainingJvm a copy of the image's own JVM, because an AOT cache is valid for no other; empty if the image gets no cache
 */
public record JavaBaseImage(SavedImage image, ImageFileSystem fileSystem, boolean usesMusl, Optional<Jvm> trainingJvm) {

    private static final int MIN_JAVA_FOR_AOT_CACHE = 25;

    /** Checks that the image can run an application, and prints the reason if it cannot get a requested AOT cache. */
    public static JavaBaseImage inspect(SavedImage image, int minimumVersion, boolean aot, ImageBuilder builder)
            throws IOException {
        ImageFileSystem files = new ImageFileSystem(image);
        String java = files.findExecutable("java")
                .orElseThrow(() -> new ImageBuildException(
                        "davit.baseImage: the image for " + image.platform() + " has no java on its PATH"));
        boolean nativePlatform = System.getProperty("os.name").equals("Linux")
                && image.platform().equals("linux/" + Architecture.ofHost());
        Path home = builder.createTempDirectory();
        String required = aot && nativePlatform ? "" : "release";
        files.copy(java + "/../../" + required, home.resolve(required));

        Properties release = new Properties();
        try (InputStream in = Files.newInputStream(home.resolve("release"))) {
            release.load(in);
        } catch (NoSuchFileException e) {
            throw new ImageBuildException("davit.baseImage: " + java + " is not in a Java runtime with a release file");
        }
        String version = release.getProperty("JAVA_VERSION", "unknown").replace("\"", "");
        int feature = Integer.parseInt("0" + version.split("\\D", 2)[0]);
        if (feature < minimumVersion) {
            throw new ImageBuildException(
                    "davit.baseImage: the image has Java %s, but the application needs %d or later"
                            .formatted(version, minimumVersion));
        }
        return new JavaBaseImage(
                image,
                files,
                release.getProperty("LIBC", "").contains("musl"),
                Optional.of(new Jvm(home))
                        .filter(jvm -> aot && canTrainAotCache(jvm, feature, nativePlatform, image.platform())));
    }

    private static boolean canTrainAotCache(Jvm jvm, int version, boolean nativePlatform, String platform) {
        String reason;
        if (version < MIN_JAVA_FOR_AOT_CACHE) {
            reason = "that needs Java " + MIN_JAVA_FOR_AOT_CACHE + " in the base image";
        } else if (!nativePlatform) {
            reason = "only a " + platform + " machine can create one";
        } else {
            try {
                Jvm.run(jvm.command("-version"), "java -version");
                return true;
            } catch (IOException e) {
                reason = "the base image's JVM does not run on this machine: " + e.getMessage();
            }
        }
        System.out.println("No AOT cache for " + platform + ": " + reason);
        return false;
    }
}
