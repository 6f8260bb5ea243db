package io.davit.compiler;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.lang.model.SourceVersion;
import javax.tools.DiagnosticListener;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * Shares a class loader between compilations with the same processor path. By itself, javac creates one for each, so the
 * JVM loads and JIT-compiles Error Prone twice per module.
 */
record PluginCachingCompiler(JavaCompiler javac) implements JavaCompiler {

    private static final Map<List<Path>, ClassLoader> LOADERS_BY_PROCESSOR_PATH = new ConcurrentHashMap<>();

    @Override
    public CompilationTask getTask(
            Writer out,
            JavaFileManager files,
            DiagnosticListener<? super JavaFileObject> listener,
            Iterable<String> options,
            Iterable<String> classes,
            Iterable<? extends JavaFileObject> sources) {
        return javac.getTask(
                out, withCachedLoader((StandardJavaFileManager) files), listener, options, classes, sources);
    }

    private static JavaFileManager withCachedLoader(StandardJavaFileManager files) {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public ClassLoader getClassLoader(Location location) {
                if (location != StandardLocation.ANNOTATION_PROCESSOR_PATH) {
                    return files.getClassLoader(location);
                }
                List<Path> path = new ArrayList<>();
                files.getLocationAsPaths(location).forEach(path::add);
                // javac closes the loader that it receives, so it gets an empty child.
                return new ClassLoader(
                        LOADERS_BY_PROCESSOR_PATH.computeIfAbsent(path, key -> files.getClassLoader(location))) {};
            }
        };
    }

    @Override
    public StandardJavaFileManager getStandardFileManager(
            DiagnosticListener<? super JavaFileObject> listener, Locale locale, Charset charset) {
        return javac.getStandardFileManager(listener, locale, charset);
    }

    @Override
    public int isSupportedOption(String option) {
        return javac.isSupportedOption(option);
    }

    @Override
    public int run(InputStream in, OutputStream out, OutputStream err, String... arguments) {
        return javac.run(in, out, err, arguments);
    }

    @Override
    public Set<SourceVersion> getSourceVersions() {
        return javac.getSourceVersions();
    }
}
