package io.davit.app.project;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The template for new projects: a WebPage operator.
 *
 * <p>Its files form a valid project named {@code web-pages}; only the names are substituted.
 */
public final class ProjectTemplate {

    private static final String ROOT = "/project";

    private static final Pattern NAMES =
            Pattern.compile("com[./]example[./]webpages|com\\.example|example\\.com|web-pages");

    private final ProjectNames names;

    public ProjectTemplate(ProjectNames names) {
        this.names = names;
    }

    /**
     * Writes the project's files.
     *
     * @param directory must be missing or empty, except for {@code .git}
     * @throws IOException if a file cannot be written
     */
    public void writeTo(Path directory) throws IOException {
        URI root = root();
        if (root.getScheme().equals("jar")) {
            try (FileSystem jar = FileSystems.newFileSystem(root, Map.of())) {
                copy(jar.getPath(ROOT), directory);
            }
        } else {
            copy(Path.of(root), directory);
        }
    }

    /** Returns an existing entry that prevents using the directory, if any. */
    public static Optional<String> obstacle(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.equals(".git"))
                    .sorted()
                    .findFirst();
        }
    }

    private static URI root() {
        try {
            return Objects.requireNonNull(ProjectTemplate.class.getResource(ROOT))
                    .toURI();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private void copy(Path template, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(template)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(Files.readString(file), directory.resolve(place(template.relativize(file))));
            }
        }
    }

    /**
     * Returns a file's target path. {@code .gitignore} is stored without its dot, because it would be excluded from the
     * jar.
     */
    private String place(Path file) {
        String path = file.toString();
        return path.equals("gitignore") ? ".gitignore" : named(path);
    }

    private void write(String text, Path file) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, named(text));
        if (text.startsWith("#!") && !file.toFile().setExecutable(true, false)) {
            throw new IOException(file + " cannot be made executable");
        }
    }

    private String named(String text) {
        return NAMES.matcher(text).replaceAll(this::replacement);
    }

    private String replacement(MatchResult found) {
        return switch (found.group()) {
            case "com.example.webpages" -> names.packageName();
            case "com/example/webpages" -> names.packageName().replace('.', '/');
            case "com.example" -> names.groupId();
            case "example.com" -> names.group();
            default -> names.project();
        };
    }
}
