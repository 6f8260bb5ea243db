package io.davit.maven;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Selects the JARs of a class path that can move ahead of its directories. The JVM uses a CDS archive only if the JARs
 * in it come first.
 */
final class ArchivableJars {

    private ArchivableJars() {}

    /** Leaves out each JAR that has a file of the same name as a directory, because the directory's must still win. */
    static List<Path> of(List<Path> classPath) throws IOException {
        List<String> projectFiles = new ArrayList<>();
        for (Path entry : classPath) {
            if (Files.isDirectory(entry)) {
                projectFiles.addAll(listFiles(entry));
            }
        }
        List<Path> jars = new ArrayList<>();
        for (Path entry : classPath) {
            if (Files.isRegularFile(entry) && entry.toString().endsWith(".jar") && !containsAny(entry, projectFiles)) {
                jars.add(entry);
            }
        }
        return jars;
    }

    private static List<String> listFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString())
                    .toList();
        }
    }

    private static boolean containsAny(Path jar, List<String> names) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return names.stream().anyMatch(name -> zip.getEntry(name) != null);
        }
    }
}
