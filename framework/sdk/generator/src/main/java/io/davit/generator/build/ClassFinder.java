package io.davit.generator.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Scans for classes that are relevant to the generator. Class files are searched for marker names first, because
 * loading every class of an application is slow and fails if an optional library is missing.
 */
final class ClassFinder {

    private static final String CLASS_SUFFIX = ".class";

    /** Every relevant class file contains one of these: an annotation or a supertype. */
    private static final List<String> RELEVANT_TYPE_DESCRIPTORS = List.of(
            "Lio/davit/operator/Operator;",
            "Lio/davit/operator/Webhook;",
            "Lio/davit/operator/ControllerFor;",
            "Lio/davit/operator/RbacRule",
            "io/davit/operator/Conversion",
            "io/davit/operator/FieldConversion",
            "io/davit/webhook/review/ReviewEndpoint",
            "io/javaoperatorsdk/operator/api/",
            "Lio/fabric8/kubernetes/model/annotation/Group;");

    private final ClassLoader loader;
    private final boolean skipsUnloadableClasses;
    private final List<Class<?>> classes = new ArrayList<>();

    private ClassFinder(ClassLoader loader, boolean skipsUnloadableClasses) {
        this.loader = loader;
        this.skipsUnloadableClasses = skipsUnloadableClasses;
    }

    /**
     * @param roots class directories and JARs
     */
    static List<Class<?>> scan(Collection<Path> roots, ClassLoader loader) {
        return new ClassFinder(loader, false).scanRoots(roots);
    }

    /** Scans libraries, skipping classes whose dependencies are missing. */
    static List<Class<?>> scanLibraries(Collection<Path> roots, ClassLoader loader) {
        return new ClassFinder(loader, true).scanRoots(roots);
    }

    private List<Class<?>> scanRoots(Collection<Path> roots) {
        try {
            for (Path root : roots) {
                if (Files.isDirectory(root)) {
                    scanFolder(root);
                } else if (Files.exists(root)) {
                    scanJar(root);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return classes;
    }

    private void scanFolder(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> each.toString().endsWith(CLASS_SUFFIX))
                    .sorted()
                    .toList()) {
                addIfRelevant(folder.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
    }

    private void scanJar(Path path) throws IOException {
        try (JarFile jar = new JarFile(path.toFile())) {
            for (JarEntry entry : jar.stream()
                    .filter(each -> each.getName().endsWith(CLASS_SUFFIX))
                    .toList()) {
                try (InputStream in = jar.getInputStream(entry)) {
                    addIfRelevant(entry.getName(), in.readAllBytes());
                }
            }
        }
    }

    private void addIfRelevant(String file, byte[] content) {
        String text = new String(content, StandardCharsets.ISO_8859_1);
        if (file.endsWith("-info.class")
                || file.startsWith("META-INF/")
                || RELEVANT_TYPE_DESCRIPTORS.stream().noneMatch(text::contains)) {
            return;
        }
        String name = file.substring(0, file.length() - CLASS_SUFFIX.length()).replace('/', '.');
        try {
            classes.add(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            if (!skipsUnloadableClasses) {
                throw new IllegalArgumentException(
                        "%s cannot be loaded: %s; are all of its dependencies on the class path?".formatted(name, e),
                        e);
            }
        }
    }
}
