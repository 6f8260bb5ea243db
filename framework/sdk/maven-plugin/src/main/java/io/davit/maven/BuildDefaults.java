package io.davit.maven;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/**
 * Completes the build of projects that declare this plugin with {@code <extensions>true</extensions>}: it binds the
 * {@code generate} goal, and configures the image of a project that has {@code src/main/image/jvm.options}. The project's
 * own settings take precedence.
 */
public final class BuildDefaults extends AbstractMavenLifecycleParticipant {

    /** Binds {@link ArchiveTestDependenciesMojo} if true. */
    private static final String ARCHIVE_PROPERTY = "davit.archiveTestDependencies";

    @Override
    public void afterProjectsRead(MavenSession session) {
        session.getProjects().forEach(project -> applyTo(project, session));
    }

    private static void applyTo(MavenProject project, MavenSession session) {
        Plugin davit = project.getPlugin("io.davit:davit-maven-plugin");
        if (davit == null || !davit.isExtensions()) {
            return;
        }
        if (davit.getExecutions().isEmpty()) {
            PluginExecution generate = new PluginExecution();
            generate.addGoal("generate");
            mergeConfiguration(davit, generate);
            davit.addExecution(generate);
        }
        String archivesByDefault = project.getProperties().getProperty(ARCHIVE_PROPERTY);
        if (Boolean.parseBoolean(session.getUserProperties().getProperty(ARCHIVE_PROPERTY, archivesByDefault))) {
            PluginExecution archive = new PluginExecution();
            archive.setId("default-" + ArchiveTestDependenciesMojo.GOAL);
            archive.addGoal(ArchiveTestDependenciesMojo.GOAL);
            davit.addExecution(archive);
        }
        AotClassPath.excludeDevelopmentServer(project, session.getGoals());
        if (new File(project.getBasedir(), "src/main/image/jvm.options").isFile()) {
            loadImagePlugins().forEach(defaults -> addPlugin(defaults, project));
        }
    }

    private static void addPlugin(Plugin defaults, MavenProject project) {
        Plugin declared = project.getPlugin(defaults.getKey());
        if (declared == null) {
            project.getBuild().addPlugin(defaults);
            project.getBuild().flushPluginMap();
            return;
        }
        mergeConfiguration(defaults, declared);
        declared.getExecutions().forEach(execution -> mergeConfiguration(defaults, execution));
        defaults.getDependencies().stream()
                .filter(required -> declared.getDependencies().stream()
                        .noneMatch(dependency -> dependency.getManagementKey().equals(required.getManagementKey())))
                .forEach(declared::addDependency);
    }

    private static void mergeConfiguration(Plugin defaults, ConfigurationContainer target) {
        if (defaults.getConfiguration() instanceof Xpp3Dom configuration) {
            target.setConfiguration(
                    Xpp3Dom.mergeXpp3Dom((Xpp3Dom) target.getConfiguration(), new Xpp3Dom(configuration)));
        }
    }

    private static List<Plugin> loadImagePlugins() {
        try (InputStream in = BuildDefaults.class.getResourceAsStream("image-plugins.xml")) {
            return new MavenXpp3Reader().read(in).getBuild().getPlugins();
        } catch (IOException | XmlPullParserException e) {
            throw new IllegalStateException("cannot read image-plugins.xml", e);
        }
    }
}
