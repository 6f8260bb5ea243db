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
    private Path folder;

    private final GenerateMojo mojo = new GenerateMojo();
    private final List<String> log = new ArrayList<>();

    @BeforeEach
    void createProject() throws IOException {
        MavenProject project = new MavenProject();
        project.setGroupId("com.example");
        project.setArtifactId("ships");
        project.setVersion("1.0");
        project.setBuild(new Build());
        project.getBuild().setOutputDirectory(folder.resolve("classes").toString());
        project.setArtifacts(libraries());

        mojo.project = project;
        mojo.pluginArtifacts = List.of();
        mojo.definitions = folder.resolve("definitions").toFile();
        mojo.chart = folder.resolve("chart").toFile();
        mojo.chartFiles = folder.resolve("src/main/chart").toFile();
        mojo.rights = folder.resolve("src/main/rights.yaml").toFile();
        mojo.baseline = folder.resolve("src/main/crds").toFile();
        mojo.manifests = folder.resolve("manifests").toFile();
        mojo.manifestValues = folder.resolve("src/main/manifest-values.yaml").toFile();
        mojo.bundle = folder.resolve("bundle").toFile();
        mojo.bundleFiles = folder.resolve("src/main/bundle").toFile();
        mojo.image = "ships";
        mojo.setLog(new RecordingLog());
        compileKind("int crew");
    }

    @Test
    void prefersTheConfiguredPermissionsFileThenTheDeprecatedOne() throws IOException {
        Path sources = Files.createDirectories(folder.resolve("src/main"));
        String malformed = "unknown: []";
        Files.writeString(sources.resolve("permissions.yaml"), malformed);
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log).anyMatch(line -> line.contains("permissions.yaml: unknown field"));

        Files.writeString(sources.resolve("rights.yaml"), malformed);
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log).anyMatch(line -> line.contains("rights.yaml: unknown field"));

        mojo.permissions =
                Files.writeString(sources.resolve("custom.yaml"), malformed).toFile();
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log).anyMatch(line -> line.contains("custom.yaml: unknown field"));
    }

    private static Set<Artifact> libraries() {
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

    private void compileKind(String spec) throws IOException {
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
        Path classes = Files.createDirectories(folder.resolve("classes"));
        Path file = folder.resolve(name + ".java");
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

        assertThat(log).isEmpty();
        assertThat(folder.resolve("definitions/ships.example.com-v1.yml"))
                .content()
                .contains("crew:");
        assertThat(folder.resolve("chart/files/rbac/watched.yaml")).content().contains("# Ships.log");
        assertThat(folder.resolve("manifests/kustomization.yaml")).exists();
        assertThat(folder.resolve("bundle/manifests/ships.clusterserviceversion.yaml"))
                .exists();
    }

    @Test
    void shipsTheCrdsThatJavaGeneratorReads() throws Exception {
        Files.writeString(folder.resolve("ships.yaml"), """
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
        mojo.project.setFile(folder.resolve("pom.xml").toFile());

        mojo.execute();

        assertThat(folder.resolve("chart/files/crds/ships.example.com.yaml"))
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
        assertThat(log).containsExactly("error Fleets.list: no method named 'lst' provides this parameter");
    }

    @Test
    void warnsOrFailsOnBreakingChanges() throws Exception {
        mojo.updateBaseline = true;
        mojo.execute();
        mojo.updateBaseline = false;
        compileKind("int sailors");
        String change =
                "ships.example.com v1 spec.crew was removed, so its stored values are pruned; keep it, or add a version";

        mojo.execute();
        assertThat(log).startsWith("warn " + change);

        log.clear();
        mojo.strict = true;
        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("-Ddavit.baseline.update");
        assertThat(log).containsExactly("error " + change);

        mojo.updateBaseline = true;
        assertThatCode(mojo::execute).doesNotThrowAnyException();
    }

    @Test
    void skipsProjectsWithoutClasses() throws Exception {
        mojo.project.getBuild().setOutputDirectory(folder.resolve("none").toString());

        mojo.execute();

        try (Stream<Path> created = Files.list(folder)) {
            assertThat(created).doesNotContain(folder.resolve("definitions"), folder.resolve("chart"));
        }
    }

    private final class RecordingLog extends SystemStreamLog {

        @Override
        public void warn(CharSequence text) {
            log.add("warn " + text);
        }

        @Override
        public void error(CharSequence text) {
            log.add("error " + text);
        }
    }
}
