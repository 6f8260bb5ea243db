package io.davit.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.DefaultArtifact;
import org.apache.maven.artifact.handler.DefaultArtifactHandler;
import org.apache.maven.model.Build;
import org.apache.maven.model.Model;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenerateMojoTest {

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path projectDir;

    private final GenerateMojo mojo = new GenerateMojo();
    private final List<String> logLines = new ArrayList<>();

    @BeforeEach
    void createProject() throws IOException {
        MavenProject project = new MavenProject();
        project.setGroupId("com.example");
        project.setArtifactId("ships");
        project.setVersion("1.0");
        project.setOriginalModel(new Model());
        project.setBuild(new Build());
        project.getBuild().setOutputDirectory(projectDir.resolve("classes").toString());
        project.setArtifacts(classPathArtifacts());

        mojo.project = project;
        mojo.pluginArtifacts = List.of();
        mojo.definitions = projectDir.resolve("definitions").toFile();
        mojo.chart = projectDir.resolve("chart").toFile();
        mojo.chartFiles = projectDir.resolve("src/main/chart").toFile();
        mojo.permissions = projectDir.resolve("src/main/permissions.yaml").toFile();
        mojo.baseline = projectDir.resolve("src/main/crds").toFile();
        mojo.manifests = projectDir.resolve("manifests").toFile();
        mojo.manifestValues =
                projectDir.resolve("src/main/manifest-values.yaml").toFile();
        mojo.bundle = projectDir.resolve("bundle").toFile();
        mojo.bundleFiles = projectDir.resolve("src/main/bundle").toFile();
        mojo.reference = projectDir.resolve("reference").toFile();
        mojo.image = "ships";
        mojo.setLog(new RecordingLog());
        compileResourceAndOperator("int crew");
    }

    @Test
    void readsTheConfiguredPermissionsFile() throws IOException {
        Path sources = Files.createDirectories(projectDir.resolve("src/main"));
        String malformed = "unknown: []";
        Files.writeString(sources.resolve("permissions.yaml"), malformed);
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(logLines).anyMatch(line -> line.contains("permissions.yaml: unknown field"));

        mojo.permissions =
                Files.writeString(sources.resolve("custom.yaml"), malformed).toFile();
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(logLines).anyMatch(line -> line.contains("custom.yaml: unknown field"));
    }

    private static Set<Artifact> classPathArtifacts() {
        Set<Artifact> libraries = new LinkedHashSet<>();
        DefaultArtifactHandler jar = new DefaultArtifactHandler("jar");
        jar.setAddedToClasspath(true);
        for (String path : CLASS_PATH.split(File.pathSeparator)) {
            String name = "library-" + libraries.size();
            Artifact library = new DefaultArtifact("org.example", name, "1", "compile", "jar", null, jar);
            library.setFile(new File(path));
            libraries.add(library);
        }
        return libraries;
    }

    private void compileResourceAndOperator(String spec) throws IOException {
        compile("Ship", """
                import io.fabric8.kubernetes.api.model.Namespaced;
                import io.fabric8.kubernetes.client.CustomResource;
                import io.fabric8.kubernetes.model.annotation.*;

                @Group("example.com") @Version("v1")
                public class Ship extends CustomResource<Ship.Spec, Void> implements Namespaced {
                    public record Spec(%s) {}
                }
                """.formatted(spec));
        compile("Ships", """
                import io.davit.operator.*;
                import io.fabric8.kubernetes.api.model.*;

                @Operator
                class Ships {
                    @Desired ConfigMap log(Ship ship) { return new ConfigMap(); }
                }
                """);
    }

    private void compile(String name, String source) throws IOException {
        Path classes = Files.createDirectories(projectDir.resolve("classes"));
        Path file = projectDir.resolve(name + ".java");
        Files.writeString(file, source);
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-parameters",
                        "-cp",
                        classes + File.pathSeparator + CLASS_PATH,
                        "-d",
                        classes.toString(),
                        file.toString());
        assertThat(result).isZero();
    }

    @Test
    void generatesCrdsAndAChart() throws Exception {
        mojo.execute();

        assertThat(logLines).isEmpty();
        assertThat(projectDir.resolve("definitions/ships.example.com-v1.yml"))
                .content()
                .contains("crew:");
        assertThat(projectDir.resolve("chart/files/rbac/watched.yaml"))
                .content()
                .contains("# Ships.log");
        assertThat(projectDir.resolve("manifests/kustomization.yaml")).exists();
        assertThat(projectDir.resolve("bundle/manifests/ships.clusterserviceversion.yaml"))
                .exists();
    }

    @Test
    void includesSourceCrdsOfJavaGeneratorPlugin() throws Exception {
        Files.writeString(projectDir.resolve("ships.yaml"), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: ships.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {kind: Ship, plural: ships, shortNames: [vessel]}
                  versions: [{name: v1, served: true, storage: true}]
                """);
        PluginExecution execution = new PluginExecution();
        execution.setConfiguration(
                Xpp3DomBuilder.build(new StringReader("<configuration><source>ships.yaml</source></configuration>")));
        Plugin plugin = new Plugin();
        plugin.setGroupId("io.fabric8");
        plugin.setArtifactId("java-generator-maven-plugin");
        plugin.addExecution(execution);
        mojo.project.getBuild().addPlugin(plugin);
        mojo.project.setFile(projectDir.resolve("pom.xml").toFile());

        mojo.execute();

        assertThat(projectDir.resolve("chart/files/crds/ships.example.com.yaml"))
                .content()
                .contains("vessel")
                .doesNotContain("crew");
    }

    @Test
    void reportsErrorsByClassAndMethod() throws Exception {
        compile("Fleets", """
                import io.davit.operator.*;
                import io.fabric8.kubernetes.api.model.*;

                @Operator
                class Fleets {
                    @Desired ConfigMap list(Ship ship, ConfigMap lst) { return lst; }
                }
                """);

        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(logLines).containsExactly("error Fleets.list: no method named 'lst' provides this parameter");
    }

    @Test
    void warnsOrFailsOnBreakingChanges() throws Exception {
        mojo.updateBaseline = true;
        mojo.execute();
        mojo.updateBaseline = false;
        compileResourceAndOperator("int sailors");
        String change =
                "ships.example.com v1 spec.crew was removed, so its stored values are pruned; keep it, or add a version";

        mojo.execute();
        assertThat(logLines).startsWith("warn " + change);

        logLines.clear();
        mojo.strict = true;
        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("-Ddavit.baseline.update");
        assertThat(logLines).containsExactly("error " + change);

        mojo.updateBaseline = true;
        assertThatCode(mojo::execute).doesNotThrowAnyException();
    }

    @Test
    void describesTheOperatorOnlyWithTheProjectsOwnDescription() throws Exception {
        Path chart = projectDir.resolve("chart/Chart.yaml");
        Path bundle = projectDir.resolve("bundle/manifests/ships.clusterserviceversion.yaml");
        mojo.project.setDescription("Parent pom");
        mojo.execute();
        assertThat(List.of(chart, bundle))
                .allSatisfy(file -> assertThat(file).content().doesNotContain("Parent pom"));

        mojo.project.getOriginalModel().setDescription("Runs ${project.artifactId}");
        mojo.project.setDescription("Runs ships");
        mojo.execute();
        assertThat(List.of(chart, bundle))
                .allSatisfy(file -> assertThat(file).content().contains("Runs ships"));
    }

    @Test
    void skipsProjectsWithoutClasses() throws Exception {
        mojo.project.getBuild().setOutputDirectory(projectDir.resolve("none").toString());

        mojo.execute();

        try (Stream<Path> created = Files.list(projectDir)) {
            assertThat(created).doesNotContain(projectDir.resolve("definitions"), projectDir.resolve("chart"));
        }
    }

    private final class RecordingLog extends SystemStreamLog {

        @Override
        public void warn(CharSequence text) {
            logLines.add("warn " + text);
        }

        @Override
        public void error(CharSequence text) {
            logLines.add("error " + text);
        }
    }
}
