package io.davit.maven;

import java.io.File;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/** Generates CRDs, a Helm chart, plain manifests and an OLM bundle from the project's operators, and reports CRD changes that break stored objects. */
@Mojo(
        name = "generate",
        defaultPhase = LifecyclePhase.PROCESS_CLASSES,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the fields
public final class GenerateMojo extends AbstractMojo {

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    MavenProject project;

    @Parameter(defaultValue = "${plugin.artifacts}", readonly = true, required = true)
    List<Artifact> pluginArtifacts;

    /** Skips generation. */
    @Parameter(property = "davit.skip")
    boolean skip;

    /**
     * Files and directories with existing CRDs, which are shipped instead of generated ones. The sources of fabric8's
     * java-generator-maven-plugin are always included.
     */
    @Parameter
    List<File> crdSources = List.of();

    /** The API groups whose CRDs the project ships, or {@code none}. By default, those that it reconciles or converts. */
    @Parameter(property = "davit.apiGroups")
    List<String> apiGroups = List.of();

    /** Gives embedded Kubernetes types their list keys and required fields. This makes a released CRD stricter. */
    @Parameter(property = "davit.strictEmbeddedTypes")
    Boolean strictEmbeddedTypes;

    /** Makes the chart of a standalone application run it as its own API server by default, and not as an operator of the cluster. */
    @Parameter(property = "davit.standaloneChart")
    boolean standaloneChart;

    /** The output directory for the API reference, {@code api.md}. */
    @Parameter(defaultValue = "${project.build.directory}/davit/reference", required = true)
    File reference;

    /** The output directory for CRDs, one file each. */
    @Parameter(defaultValue = "${project.build.outputDirectory}/META-INF/fabric8", required = true)
    File definitions;

    /** The output directory for the Helm chart. */
    @Parameter(defaultValue = "${project.build.directory}/davit/chart", required = true)
    File chart;

    /** A directory of additional chart files. They may replace generated ones. */
    @Parameter(defaultValue = "${project.basedir}/src/main/chart")
    File chartFiles;

    /** The output directory for plain manifests and their kustomization. */
    @Parameter(defaultValue = "${project.build.directory}/davit/manifests", required = true)
    File manifests;

    /** Skips the plain manifests. */
    @Parameter(property = "davit.skipManifests")
    boolean skipManifests;

    /** An existing namespace for the plain manifests. By default they create one. */
    @Parameter(property = "davit.namespace")
    String namespace;

    /** The optional file of chart values for the plain manifests and the OLM bundle. */
    @Parameter(defaultValue = "${project.basedir}/src/main/manifest-values.yaml")
    File manifestValues;

    /** The output directory for the OLM bundle. */
    @Parameter(defaultValue = "${project.build.directory}/davit/bundle", required = true)
    File bundle;

    /** Skips the OLM bundle. */
    @Parameter(property = "davit.skipBundle")
    boolean skipBundle;

    /** A directory of additional metadata and manifests for the OLM bundle. */
    @Parameter(defaultValue = "${project.basedir}/src/main/bundle")
    File bundleFiles;

    /** The optional file of RBAC permissions recorded by tests. */
    @Parameter(defaultValue = "${project.basedir}/src/main/permissions.yaml")
    File permissions;

    /** The application's image without a tag. The tag is the project version. */
    @Parameter(property = "davit.image", defaultValue = "${project.artifactId}")
    String image;

    /**
     * The minimum Kubernetes version that the application supports, such as 1.30. The chart requires a newer one if its
     * CRDs or webhooks do.
     */
    @Parameter(property = "davit.kubeVersion")
    String kubeVersion;

    /** The directory with the CRDs of the last release. The comparison is skipped if it does not exist. */
    @Parameter(defaultValue = "${project.basedir}/src/main/crds")
    File baseline;

    /** Writes the current CRDs to the baseline. Use it for each release and to accept a breaking change. */
    @Parameter(property = "davit.baseline.update")
    boolean updateBaseline;

    /** Fails the build if a CRD change breaks stored objects. */
    @Parameter(property = "davit.baseline.strict")
    boolean strict;

    @Override
    public void execute() throws MojoFailureException {
        File classes = new File(project.getBuild().getOutputDirectory());
        if (skip || !classes.isDirectory()) {
            return;
        }
        ProjectClassPath classPath = new ProjectClassPath(classes, project.getArtifacts(), pluginArtifacts);
        List<String> changes;
        try {
            changes = new Generator(classPath.files()).run(generatorSettings(classes, classPath), getLog()::warn);
        } catch (IllegalArgumentException | UncheckedIOException e) {
            String.valueOf(e.getMessage()).lines().forEach(getLog()::error);
            throw new MojoFailureException("generation failed; see the errors above");
        }
        reportBreakingChanges(changes);
    }

    private Map<String, String> generatorSettings(File classes, ProjectClassPath classPath) {
        Map<String, String> settings = new HashMap<>();
        settings.put("classes", classes.getPath());
        settings.put("libraries", classPath.classPathOfGroup(project.getGroupId()));
        List<String> sources = new ArrayList<>(project.getCompileSourceRoots());
        project.getResources().forEach(resource -> sources.add(resource.getDirectory()));
        settings.put("sources", String.join(File.pathSeparator, sources));
        settings.put("definitions", definitions.getPath());
        settings.put("chart", chart.getPath());
        settings.put("additions", chartFiles.getPath());
        settings.put(
                "crdSources",
                Stream.concat(crdSources.stream(), JavaGeneratorSources.find(project))
                        .map(File::getPath)
                        .collect(Collectors.joining(File.pathSeparator)));
        settings.put("manifestValues", manifestValues.getPath());
        settings.put("bundleFiles", bundleFiles.getPath());
        settings.put("reference", reference.getPath());
        settings.put("apiGroups", String.join(",", apiGroups));
        if (strictEmbeddedTypes != null) {
            settings.put("strictEmbeddedTypes", strictEmbeddedTypes.toString());
        }
        if (standaloneChart) {
            settings.put("standaloneChart", "true");
        }
        if (!skipManifests) {
            settings.put("manifests", manifests.getPath());
        }
        if (!skipBundle) {
            settings.put("bundle", bundle.getPath());
        }
        if (namespace != null) {
            settings.put("namespace", namespace);
        }
        settings.put("permissions", permissions.getPath());
        settings.put("baseline", baseline.getPath());
        settings.put("update", String.valueOf(updateBaseline));
        settings.put("name", project.getArtifactId());
        settings.put("version", project.getVersion());
        settings.put("image", image);
        if (kubeVersion != null) {
            settings.put("kubeVersion", kubeVersion);
        }
        // An inherited description is about the parent POM.
        if (project.getOriginalModel().getDescription() != null) {
            settings.put("description", project.getDescription());
        }
        return settings;
    }

    private void reportBreakingChanges(List<String> changes) throws MojoFailureException {
        boolean fails = strict && !updateBaseline;
        changes.forEach(fails ? getLog()::error : getLog()::warn);
        if (changes.isEmpty() || updateBaseline) {
            return;
        }
        String advice = "-Ddavit.baseline.update accepts these changes since the last release";
        if (fails) {
            throw new MojoFailureException("the CRD changes would break stored objects; " + advice);
        }
        getLog().warn(advice);
    }
}
