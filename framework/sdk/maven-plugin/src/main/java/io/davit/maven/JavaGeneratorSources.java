package io.davit.maven;

import java.io.File;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Finds the CRDs from which fabric8's java-generator-maven-plugin generates a project's classes. */
final class JavaGeneratorSources {

    private JavaGeneratorSources() {}

    static Stream<File> find(MavenProject project) {
        Plugin plugin = project.getPlugin("io.fabric8:java-generator-maven-plugin");
        if (plugin == null) {
            return Stream.empty();
        }
        // Maven has merged the plugin's configuration into that of each execution.
        return plugin.getExecutions().stream()
                .map(PluginExecution::getConfiguration)
                .filter(Xpp3Dom.class::isInstance)
                .flatMap(configuration -> sourcePaths((Xpp3Dom) configuration))
                .map(path -> project.getBasedir().toPath().resolve(path).toFile())
                .filter(File::exists);
    }

    private static Stream<String> sourcePaths(Xpp3Dom configuration) {
        Stream<String> downloads = configuration.getChild("urls") == null
                ? Stream.empty()
                : Stream.concat(childValue(configuration, "downloadTarget"), Stream.of("target/manifests"))
                        .limit(1);
        return Stream.concat(childValue(configuration, "source"), downloads);
    }

    private static Stream<String> childValue(Xpp3Dom configuration, String name) {
        return Stream.ofNullable(configuration.getChild(name)).flatMap(child -> Stream.ofNullable(child.getValue()));
    }
}
