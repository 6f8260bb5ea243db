package io.davit.e2e;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Davit's packages as the present build made them, in a Maven repository. */
final class BuiltArtifacts {

    /** Nobody installs packages of this version, so what a project gets is from here. */
    static final String INSTALLED_VERSION = "0-built";

    private static final Pattern ARTIFACT_ID_PATTERN =
            Pattern.compile("(?s)(?:.*</parent>)?.*?<artifactId>(.+?)</artifactId>.*");

    private final Path checkout;
    private final String buildVersion;

    /** @param buildVersion what the build calls them */
    BuiltArtifacts(Path checkout, String buildVersion) {
        this.checkout = checkout;
        this.buildVersion = buildVersion;
    }

    void installInto(Path repository) throws IOException {
        try (Stream<Path> files = Files.find(checkout, 4, (file, any) -> file.endsWith("pom.xml"))) {
            for (Path pom : files.toList()) {
                install(pom, repository);
            }
        }
    }

    private void install(Path pom, Path repository) throws IOException {
        String text = Files.readString(pom);
        Matcher artifact = ARTIFACT_ID_PATTERN.matcher(text);
        if (!artifact.matches()) {
            throw new IllegalStateException("no artifactId in " + pom);
        }
        String name = artifact.group(1);
        Path directory = Files.createDirectories(
                repository.resolve("io/davit").resolve(name).resolve(INSTALLED_VERSION));
        Files.writeString(
                directory.resolve(name + "-" + INSTALLED_VERSION + ".pom"),
                text.replace("${revision}", INSTALLED_VERSION));
        Path built = pom.resolveSibling("target/" + name + "-" + buildVersion + ".jar");
        if (Files.exists(built)) {
            Path jar = Files.copy(built, directory.resolve(name + "-" + INSTALLED_VERSION + ".jar"));
            replacePluginVersion(jar);
        }
    }

    /** A plugin of Maven says its version itself, too. */
    private void replacePluginVersion(Path jar) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            Path descriptor = content.getPath("META-INF/maven/plugin.xml");
            if (Files.exists(descriptor)) {
                Files.writeString(descriptor, replaceVersion(Files.readString(descriptor)));
            }
        }
    }

    private String replaceVersion(String xml) {
        return xml.replace("<version>" + buildVersion + "</version>", "<version>" + INSTALLED_VERSION + "</version>");
    }
}
