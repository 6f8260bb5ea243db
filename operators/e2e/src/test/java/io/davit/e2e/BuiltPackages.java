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
final class BuiltPackages {

    /** Nobody installs packages of this version, so what a project gets is from here. */
    static final String VERSION = "0-built";

    private static final Pattern ARTIFACT = Pattern.compile("(?s)(?:.*</parent>)?.*?<artifactId>(.+?)</artifactId>.*");

    private final Path checkout;
    private final String version;

    /** @param version what the build calls them */
    BuiltPackages(Path checkout, String version) {
        this.checkout = checkout;
        this.version = version;
    }

    void installIn(Path repository) throws IOException {
        try (Stream<Path> files = Files.find(checkout, 4, (file, any) -> file.endsWith("pom.xml"))) {
            for (Path pom : files.toList()) {
                install(pom, repository);
            }
        }
    }

    private void install(Path pom, Path repository) throws IOException {
        String text = Files.readString(pom);
        Matcher artifact = ARTIFACT.matcher(text);
        if (!artifact.matches()) {
            throw new IllegalStateException("no artifactId in " + pom);
        }
        String name = artifact.group(1);
        Path directory = Files.createDirectories(
                repository.resolve("io/davit").resolve(name).resolve(VERSION));
        Files.writeString(directory.resolve(name + "-" + VERSION + ".pom"), text.replace("${revision}", VERSION));
        Path built = pom.resolveSibling("target/" + name + "-" + version + ".jar");
        if (Files.exists(built)) {
            Path jar = Files.copy(built, directory.resolve(name + "-" + VERSION + ".jar"));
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
        return xml.replace("<version>" + version + "</version>", "<version>" + VERSION + "</version>");
    }
}
