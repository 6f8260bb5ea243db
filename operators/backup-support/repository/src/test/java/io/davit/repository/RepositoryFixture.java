package io.davit.repository;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A stored repository and its key. The repository is archived, because its paths are too long for Git on Windows. */
public final class RepositoryFixture {

    private RepositoryFixture() {}

    /** Writes {@code repository} and {@code backup.key} to a directory, and returns the path of the repository. */
    public static Path extract(Path fixture, Path directory) {
        Path repository = directory.resolve("repository");
        try (FileSystem archive = FileSystems.newFileSystem(fixture.resolve("repository.zip"));
                Stream<Path> entries = Files.walk(archive.getPath("repository"))) {
            Files.copy(
                    fixture.resolve("backup.key"),
                    Files.createDirectories(directory).resolve("backup.key"));
            for (Path entry : entries.toList()) {
                Files.copy(entry, directory.resolve(entry.toString()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return repository;
    }
}
