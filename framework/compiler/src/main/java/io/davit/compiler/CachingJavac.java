package io.davit.compiler;

import javax.inject.Named;
import javax.inject.Singleton;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/** Provides {@link PluginCachingCompiler} as a {@code compilerId} of maven-compiler-plugin. */
@Named("caching-javac")
@Singleton
public final class CachingJavac extends JavacCompiler {

    @Override
    protected InProcessCompiler inProcessCompiler() {
        return new JavaxToolsCompiler() {
            @Override
            protected JavaCompiler newJavaCompiler() {
                return new PluginCachingCompiler(super.newJavaCompiler());
            }
        };
    }
}
