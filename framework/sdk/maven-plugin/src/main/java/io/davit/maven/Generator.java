package io.davit.maven;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Loads Davit's generator on a project's class path, so that it reads the project's annotations with the project's
 * libraries.
 */
final class Generator {

    private static final String GENERATION_CLASS_NAME = "io.davit.generator.build.Generation";

    private final Collection<File> classPath;

    Generator(Collection<File> classPath) {
        this.classPath = classPath;
    }

    /**
     * Calls {@code Generation.run}, which documents the parameters.
     *
     * @throws IllegalArgumentException listing all errors in the project's classes, one per line
     */
    @SuppressWarnings("unchecked")
    List<String> run(Map<String, String> settings, Consumer<String> warnings) {
        Thread thread = Thread.currentThread();
        ClassLoader previousLoader = thread.getContextClassLoader();
        // Suppresses SLF4J's warning for projects without a logging provider.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        URL[] urls = classPath.stream().map(Generator::toUrl).toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            return (List<String>) Class.forName(GENERATION_CLASS_NAME, true, loader)
                    .getMethod("run", Map.class, Consumer.class)
                    .invoke(null, settings, warnings);
        } catch (InvocationTargetException e) {
            throw unwrap(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "no " + GENERATION_CLASS_NAME + " of this plugin's release on the class path", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            thread.setContextClassLoader(previousLoader);
        }
    }

    private static RuntimeException unwrap(Throwable problem) {
        return switch (problem) {
            case LinkageError e ->
                new IllegalArgumentException("cannot read the classes because a dependency is missing: " + e, e);
            case TypeNotPresentException e ->
                new IllegalArgumentException("classes cannot be read: " + e.getMessage(), e);
            case RuntimeException e -> e;
            default -> new IllegalStateException(problem);
        };
    }

    private static URL toUrl(File file) {
        try {
            return file.toURI().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
