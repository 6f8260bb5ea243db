package io.davit.docs.reference;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** A source file of the product as a syntax tree, which unlike its class has the Javadoc. */
record SourceFile(CompilationUnitTree unit, Trees trees) {

    private static final List<String> CONTENT_MARKERS =
            List.of("@ConfigurationProperties", "@interface", "io.micrometer", "Gauges", "io.prometheus");

    /** The files that may declare properties, annotations or metrics, by path. */
    static List<SourceFile> parseAll(Path repositoryRoot) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String directory : List.of("framework", "operators", "admission-webhooks")) {
            try (Stream<Path> found = Files.walk(repositoryRoot.resolve(directory))) {
                for (Path file : found.filter(SourceFile::isMainSource).sorted().toList()) {
                    if (CONTENT_MARKERS.stream().anyMatch(Files.readString(file)::contains)) {
                        files.add(file);
                    }
                }
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(files));
            List<SourceFile> sources = new ArrayList<>();
            task.parse().forEach(unit -> sources.add(new SourceFile(unit, Trees.instance(task))));
            return sources;
        }
    }

    private static boolean isMainSource(Path file) {
        String path = file.toString().replace('\\', '/');
        return path.endsWith(".java")
                && path.contains("/src/main/java/io/davit/")
                && !path.contains("/bench/")
                && !path.contains("/target/");
    }

    /** The type that the file is named after; none in a {@code package-info.java}. */
    Stream<ClassTree> topLevelType() {
        return unit.getTypeDecls().stream()
                .filter(ClassTree.class::isInstance)
                .map(ClassTree.class::cast)
                .limit(1);
    }

    String packageName() {
        return String.valueOf(unit.getPackageName());
    }

    String javadoc(Tree declaration) {
        return Objects.requireNonNullElse(trees.getDocComment(TreePath.getPath(unit, declaration)), "");
    }

    /** All nodes of a type below a tree, in the order of the text. */
    static <T extends Tree> Stream<T> findAll(Tree root, Class<T> type) {
        List<T> found = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (type.isInstance(tree)) {
                    found.add(type.cast(tree));
                }
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return found.stream();
    }

    /** The arguments of an annotation as they are written, without quotes. */
    static Optional<String> findAnnotationArguments(ModifiersTree modifiers, String name) {
        return modifiers.getAnnotations().stream()
                .filter(each -> each.getAnnotationType().toString().equals(name))
                .map(AnnotationTree::getArguments)
                .map(arguments -> arguments.toString().replace("\"", "").replaceFirst("^\\w+ = ", ""))
                .findFirst();
    }
}
