package io.davit.test.controllers.generated;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles generated operators in memory. */
final class OperatorCompiler implements AutoCloseable {

    private static final String IMPORTS = """
            package generated;
            import io.davit.operator.*;
            import io.davit.test.controllers.generated.*;
            import io.fabric8.kubernetes.api.model.*;
            import io.fabric8.kubernetes.api.model.apps.*;
            import io.fabric8.kubernetes.api.model.batch.v1.Job;
            import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
            import java.util.List;
            import java.util.Optional;
            """;

    private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();

    /** Shared, so that the class path is indexed once. */
    private final StandardJavaFileManager files = javac.getStandardFileManager(null, null, null);

    Class<?> compile(Blueprint operator) {
        var bytecode = new ByteArrayOutputStream();
        var errors = new DiagnosticCollector<JavaFileObject>();
        var file = new SimpleJavaFileObject(URI.create(Blueprint.CLASS_NAME + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return IMPORTS + operator.toJava();
            }

            @Override
            public OutputStream openOutputStream() {
                return bytecode;
            }
        };
        var output = new ForwardingJavaFileManager<JavaFileManager>(files) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                    Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
                return file;
            }
        };
        if (!javac.getTask(null, output, errors, List.of("-parameters", "-proc:none"), null, List.of(file))
                .call()) {
            throw new IllegalStateException(errors.getDiagnostics() + "\n" + operator.toJava());
        }
        return new Loader().define(bytecode.toByteArray());
    }

    @Override
    public void close() throws IOException {
        files.close();
    }

    private static final class Loader extends ClassLoader {

        Loader() {
            super(OperatorCompiler.class.getClassLoader());
        }

        Class<?> define(byte[] bytecode) {
            return defineClass(null, bytecode, 0, bytecode.length);
        }
    }
}
