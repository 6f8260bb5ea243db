package io.davit.docs.site;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** The Markdown files of the checkout, without those that a build has written. */
final class MarkdownFiles {

    static final Path REPOSITORY_ROOT = Path.of("..").toAbsolutePath().normalize();

    private MarkdownFiles() {}

    static List<Path> findAll() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(REPOSITORY_ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = String.valueOf(directory.getFileName());
                boolean built = name.startsWith(".") || name.equals("target") || name.equals("node_modules");
                return built && !directory.equals(REPOSITORY_ROOT)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".md")) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
