package io.davit.maven;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/**
 * Makes tests start faster with a CDS archive of their dependencies. The second test run creates it in the background,
 * except in batch mode. The goal does nothing on Windows, or if the project selects another JVM for its tests.
 */
@Mojo(
        name = ArchiveTestDependenciesMojo.GOAL,
        defaultPhase = LifecyclePhase.PROCESS_TEST_CLASSES,
        requiresDependencyResolution = ResolutionScope.TEST,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the fields
public final class ArchiveTestDependenciesMojo extends AbstractMojo {

    static final String GOAL = "archive-test-dependencies";

    /** Surefire passes the class path in an environment variable, which Linux limits to 128 KiB. */
    private static final int MAX_CLASS_PATH_LENGTH = 100_000;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    MavenSession session;

    @Parameter(defaultValue = "${project.testClasspathElements}", readonly = true, required = true)
    List<String> classPath;

    @Parameter(defaultValue = "${argLine}", readonly = true)
    String argLine = "";

    @Parameter(defaultValue = "${skipTests}", readonly = true)
    boolean skipTests;

    @Parameter(defaultValue = "${maven.test.skip}", readonly = true)
    boolean skipTestCompilation;

    @Override
    public void execute() {
        if (skipTests || skipTestCompilation || !isSupported()) {
            return;
        }
        try {
            CdsArchive archive = CdsArchive.open(
                    Path.of(project.getBuild().getDirectory(), "davit", "test-jvm"),
                    Path.of(System.getProperty("java.home")),
                    ArchivableJars.of(classPath.stream().map(Path::of).toList()),
                    surefireSetting("argLine").orElse("") + " " + argLine);
            switch (archive.state(Instant.now())) {
                case READY -> runTestsWith(archive);
                case UNRECORDED -> {
                    if (isInteractive()) {
                        runTestsWith(archive);
                    }
                }
                case RECORDED -> {
                    if (isInteractive()) {
                        archive.create();
                        getLog().info("Creating a CDS archive in the background, so that later tests start faster");
                    }
                }
                case CREATING -> {}
                case FAILED -> getLog().info("Tests start without a CDS archive; see " + archive.log());
            }
        } catch (IOException e) {
            getLog().info("Tests start without a CDS archive: " + e);
        }
    }

    private boolean isSupported() {
        boolean selectsJvm = project.getProperties().containsKey("jvm")
                || project.getPlugin("org.apache.maven.plugins:maven-toolchains-plugin") != null
                || surefireSetting("jdkToolchain").isPresent();
        return File.separatorChar == '/'
                && !selectsJvm
                && String.join(":", classPath).length() < MAX_CLASS_PATH_LENGTH;
    }

    /** A CI job rarely runs often enough in one directory for an archive to pay off. */
    private boolean isInteractive() {
        return session.getRequest().isInteractiveMode();
    }

    private Optional<String> surefireSetting(String name) {
        return Optional.ofNullable(
                        project.getGoalConfiguration("org.apache.maven.plugins", "maven-surefire-plugin", null, null))
                .map(configuration -> configuration.getChild(name))
                .map(setting -> Objects.requireNonNullElse(setting.getValue(), ""));
    }

    private void runTestsWith(CdsArchive archive) {
        project.getProperties().setProperty("jvm", archive.java().toString());
        project.getProperties().setProperty("surefire.useManifestOnlyJar", "false");
    }
}
