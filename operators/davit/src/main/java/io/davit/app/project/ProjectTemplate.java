package io.davit.app.project;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The template for new projects: a WebPage operator, a standalone Database operator, or an operator for each of some existing CRDs.
 *
 * <p>Its files form a project named {@code web-pages}, whose names are substituted. Lines between {@code #if CONDITION},
 * {@code #else} and {@code #end} depend on the {@link ProjectVariant}. A file named after {@code MyKind} is written once for each CRD.
 */
final class ProjectTemplate {

    private static final String TEMPLATE_ROOT = "/project";
    private static final String KIND_PLACEHOLDER = "MyKind";

    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile(
            "com[./]example[./]webpages|com\\.example|example\\.com|web-pages|my\\.api\\.MyKind|MyKind|mykind"
                    + "|WebPagesApplication|hello\\.yaml|target/davit|\\[webpages");

    private final ProjectNames names;
    private final ProjectVariant variant;

    ProjectTemplate(ProjectNames names, ProjectVariant variant) {
        this.variant = variant;
        this.names = names;
    }

    /**
     * Writes the project's files.
     *
     * @param directory must be missing or empty, except for {@code .git}
     * @throws IOException if a file cannot be written
     */
    void writeTo(Path directory) throws IOException {
        URI root = templateRootUri();
        if (root.getScheme().equals("jar")) {
            try (FileSystem jar = FileSystems.newFileSystem(root, Map.of())) {
                renderTemplate(jar.getPath(TEMPLATE_ROOT), directory);
            }
        } else {
            renderTemplate(Path.of(root), directory);
        }
        if (variant.gradle()) {
            BuildWrappers.writeGradleWrapper(directory);
        } else {
            BuildWrappers.writeMavenWrapper(directory);
        }
    }

    /** Returns an existing entry that prevents using the directory, if any. */
    static Optional<String> findConflictingEntry(Path directory) throws IOException {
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

    private static URI templateRootUri() {
        try {
            return Objects.requireNonNull(ProjectTemplate.class.getResource(TEMPLATE_ROOT))
                    .toURI();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private void renderTemplate(Path template, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(template)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String path = template.relativize(file).toString().replace('\\', '/');
                if (variant.includesFile(path) && !path.contains(KIND_PLACEHOLDER)) {
                    write(
                            directory,
                            path,
                            evaluateIfDirectives(Files.readString(file), variant.templateConditions()),
                            replacements());
                } else if (variant.includesFile(path)) {
                    for (ExistingCrd crd : variant.crds()) {
                        writeForCrd(crd, directory, path, Files.readString(file));
                    }
                }
            }
        }
        for (ExistingCrd crd : variant.crds()) {
            for (String path : List.of("src/test/resources", "src/main/bundle/examples")) {
                Path resources = Files.createDirectories(directory.resolve(path));
                Files.writeString(
                        resources.resolve(lowercaseKind(crd) + ".yaml"),
                        ExampleResource.of(crd).toYaml());
            }
        }
    }

    private void writeForCrd(ExistingCrd crd, Path directory, String path, String text) throws IOException {
        Set<String> conditions = variant.templateConditions();
        conditions.add(crd.namespaced() ? "namespaced" : "cluster");
        if (ExampleResource.of(crd).violations().isEmpty()) {
            conditions.add("example");
        }
        Map<String, String> replacements = replacements();
        replacements.putAll(
                Map.of("my.api.MyKind", crd.className(), KIND_PLACEHOLDER, crd.kind(), "mykind", lowercaseKind(crd)));
        write(directory, path, evaluateIfDirectives(text, conditions), replacements);
    }

    private static String lowercaseKind(ExistingCrd crd) {
        return crd.kind().toLowerCase(Locale.ROOT);
    }

    /** Keeps the lines whose enclosing conditions all hold. */
    private static String evaluateIfDirectives(String text, Set<String> conditions) {
        StringBuilder retained = new StringBuilder();
        Deque<Boolean> enclosing = new ArrayDeque<>();
        text.lines().forEach(line -> {
            if (line.startsWith("#if ")) {
                enclosing.push(conditions.contains(line.substring("#if ".length())));
            } else if (line.equals("#else")) {
                enclosing.push(!enclosing.pop());
            } else if (line.equals("#end")) {
                enclosing.pop();
            } else if (!enclosing.contains(false)) {
                retained.append(line).append('\n');
            }
        });
        return retained.toString();
    }

    private static void write(Path directory, String path, String text, Map<String, String> replacements)
            throws IOException {
        // The template stores .gitignore and .gitattributes without the dot, because they would be excluded from the
        // jar.
        Path file = directory.resolve(path.startsWith("git") ? "." + path : substituteNames(path, replacements));
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, substituteNames(text, replacements));
    }

    private static String substituteNames(String text, Map<String, String> replacements) {
        return PLACEHOLDER_PATTERN
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(replacements.getOrDefault(match.group(), match.group())));
    }

    private Map<String, String> replacements() {
        Map<String, String> replacements = new HashMap<>(Map.of(
                "com.example.webpages", names.packageName(),
                "com/example/webpages", names.packageName().replace('.', '/'),
                "com.example", names.groupId(),
                "example.com", names.group(),
                "web-pages", names.project()));
        if (variant.standalone()) {
            replacements.putAll(Map.of(
                    "WebPagesApplication",
                    "OperatorApplication",
                    "hello.yaml",
                    "orders.yaml",
                    "[webpages",
                    "[databases"));
        }
        if (!variant.crds().isEmpty()) {
            replacements.put("WebPagesApplication", "OperatorApplication");
            replacements.put("hello.yaml", lowercaseKind(variant.crds().getFirst()) + ".yaml");
        }
        if (variant.gradle()) {
            replacements.put("target/davit", "build/davit");
        }
        return replacements;
    }
}
