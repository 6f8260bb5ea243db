package io.davit.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.RunningCommand;
import io.davit.e2e.Terminal;
import io.davit.port.FreePort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The tests go on where the one before ended: with the project that the guide's reader has written. */
@TestMethodOrder(OrderAnnotation.class)
@Tag("e2e")
class ProjectsIT {

    private static final String OPERATOR_SOURCE = "src/main/java/com/example/webpages/WebPages.java";
    private static final String CUSTOM_RESOURCE_SOURCE = "src/main/java/com/example/webpages/WebPage.java";
    private static final String DEPLOYMENT_SNIPPET = "return new DeploymentBuilder().withNewSpec()";
    private static final String ORIGINAL_EXPRESSION = "page.getSpec().html())";
    private static final String EDITED_EXPRESSION = "page.getSpec().html() + \"<hr>\")";
    private static final String RUN_COMMAND = "./mvnw spring-boot:run";
    private static final String JAR = "target/web-pages-0.1.0-SNAPSHOT.jar";
    private static final Path CRD_FILE = Path.of("target/classes/META-INF/fabric8/webpages.example.com-v1.yml");
    private static final Path PAGE_MANIFEST = Path.of("src/test/resources/hello.yaml");

    @TempDir
    static Path temp;

    private static Terminal terminal;

    @BeforeAll
    static void prepare() throws IOException {
        terminal = Checkout.newProjectTerminal(temp);
    }

    @Test
    @Order(1)
    void firstOperatorGuideRunsOperator() throws Exception {
        List<String> commands = Guide.readPage("first-operator.md").commands();
        int run = commands.indexOf(RUN_COMMAND);
        runAll(commands.subList(0, run));
        try (RunningCommand application = terminal.start(RUN_COMMAND)) {
            Terminal second = terminal.duplicate();
            second.run(application.awaitLine("export KUBECONFIG="));
            try (WebPageCluster cluster = new WebPageCluster(second)) {
                cluster.apply(PAGE_MANIFEST);
                cluster.awaitPage("<h1>Ahoy</h1>");
                for (String command : commands.subList(run + 1, commands.size())) {
                    runGuideCommand(command, second);
                }
                cluster.awaitPage("<h1>Moin</h1><hr>");
                edit(OPERATOR_SOURCE, EDITED_EXPRESSION, ORIGINAL_EXPRESSION);
            }
        }
    }

    private static void runGuideCommand(String command, Terminal terminal) throws IOException, InterruptedException {
        if (command.equals("./mvnw compile")) {
            edit(OPERATOR_SOURCE, ORIGINAL_EXPRESSION, EDITED_EXPRESSION);
        }
        terminal.run(command);
    }

    @Test
    @Order(2)
    void firstTestGuideAddsFieldWithPassingTests() throws Exception {
        List<String> code = Guide.readPage("first-test.md").javaBlocks();
        assertThat(code).as("each block is used below").hasSize(4);

        edit(CUSTOM_RESOURCE_SOURCE, "import jakarta", code.get(0) + "import jakarta");
        edit(CUSTOM_RESOURCE_SOURCE, "public record Spec(@NotBlank String html) {}", code.get(1));
        Files.writeString(
                terminal.directory().resolve("src/test/java/com/example/webpages/CopiesTest.java"), code.get(2));
        edit(OPERATOR_SOURCE, DEPLOYMENT_SNIPPET, DEPLOYMENT_SNIPPET + code.get(3));
        terminal.run("./mvnw test");
    }

    @Test
    @Order(3)
    void firstChartGuideInstallsChart() throws Exception {
        List<String> commands = Guide.readPage("first-chart.md").commands();
        int up = commands.indexOf("./davit up");
        int run = commands.indexOf(RUN_COMMAND);

        runAll(commands.subList(0, up));
        try (RunningCommand _ = startServer("chart")) {
            runAll(commands.subList(up + 1, run));
            try (RunningCommand _ = terminal.start(RUN_COMMAND)) {
                runAll(commands.subList(run + 1, commands.size()));
            }
        }
    }

    private static void runAll(List<String> commands) throws IOException, InterruptedException {
        for (String command : commands) {
            terminal.run(command);
        }
    }

    @Test
    @Order(4)
    void operatorRunsAgainstExternalCluster() throws Exception {
        try (RunningCommand _ = startServer("one");
                WebPageCluster cluster = new WebPageCluster(terminal)) {
            cluster.installCrd(CRD_FILE);
            try (RunningCommand _ = terminal.start(RUN_COMMAND)) {
                cluster.apply(PAGE_MANIFEST);
                cluster.awaitPage("<h1>Ahoy</h1>");
                terminal.run("sed s/Ahoy/Moin/ " + PAGE_MANIFEST + " > ../changed.yaml");
                cluster.apply(Path.of("../changed.yaml"));
                cluster.awaitPage("<h1>Moin</h1>");
                cluster.deletePage();
            }
        }
        terminal.run("./mvnw package -DskipTests");
        try (JarFile jar = new JarFile(terminal.directory().resolve(JAR).toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .anyMatch(name -> name.contains("davit-operator"))
                    .noneMatch(name -> name.contains("davit-apiserver"));
        }
        try (RunningCommand _ = startServer("two");
                WebPageCluster cluster = new WebPageCluster(terminal)) {
            cluster.installCrd(CRD_FILE);
            int port = FreePort.next();
            try (RunningCommand _ =
                    terminal.start("MANAGEMENT_SERVER_PORT=" + port + " $JAVA_HOME/bin/java -jar " + JAR)) {
                cluster.apply(PAGE_MANIFEST);
                cluster.awaitPage("<h1>Ahoy</h1>");
                for (String probe : List.of("liveness", "readiness")) {
                    URL url = URI.create("http://127.0.0.1:" + port + "/actuator/health/" + probe)
                            .toURL();
                    await().ignoreExceptions().untilAsserted(() -> {
                        try (InputStream response = url.openStream()) {
                            assertThat(response)
                                    .asString(StandardCharsets.UTF_8)
                                    .contains("UP");
                        }
                    });
                }
            }
        }
    }

    /** An API server on a free port, which the terminal uses from then on. */
    private static RunningCommand startServer(String kubeconfig) throws IOException, InterruptedException {
        RunningCommand davit =
                terminal.start("../checkout/davit up --in-memory --port 0 --kubeconfig ../" + kubeconfig);
        terminal.run(davit.awaitLine("export KUBECONFIG="));
        return davit;
    }

    /** ExistingApplicationIT tests the oldest and the newest supported version. */
    @Test
    @Order(5)
    void worksWithAnotherSpringBootVersion() throws Exception {
        edit(
                "pom.xml",
                "<version>" + System.getProperty("spring-boot.version") + "</version>",
                "<version>4.1.2</version>");
        terminal.run("./mvnw test");
    }

    @Test
    @Order(6)
    void buildsProjectsWithoutSpringBoot() throws Exception {
        try (RunningCommand _ = startServer("three")) {
            terminal.run("cp -r " + Terminal.quote(Path.of("src/test/projects").toAbsolutePath()) + " ..");
            terminal.run("./mvnw -f ../projects test");
        }
    }

    /** Gradle does not read Maven's local repository, so Davit's libraries come from the project alone. */
    @Test
    @Order(7)
    void buildsKotlinProjectForExistingCrdWithGradle(@TempDir Path directory) throws Exception {
        Terminal author = Checkout.newTerminal();
        Path crd = Path.of("src/test/resources/caches.yaml").toAbsolutePath();
        author.run("cd " + Files.createDirectory(directory.resolve("My Projects")));
        author.run(Checkout.DAVIT_COMMAND + " new caches --gradle --kotlin --crd " + Terminal.quote(crd));
        author.run("cd caches");

        // The wrapper downloads the installed Gradle, so that the test needs no other host.
        author.run("""
                home=$(dirname "$(dirname "$(realpath "$(command -v gradle)")")")
                jar --create --no-compress --no-manifest --file %1$s/gradle.zip -C "$home/.." "${home##*/}"
                sed -i 's|Url=https.*|Url=file://%1$s/gradle.zip|; s/GRADLE_USER_HOME/PROJECT/' gradle/wrapper/*.properties
                """.formatted(directory));
        author.run("./gradlew --no-daemon --configuration-cache -Dorg.gradle.jvmargs='-Xmx1g -XX:TieredStopAtLevel=1'"
                + " -Pkotlin.compiler.execution.strategy=in-process test");

        assertThat(author.run("cat build/test-results/test/*.xml")).contains("creates the settings");
        for (String output : List.of(
                "cat build/davit/chart/files/crds/*",
                "cat build/davit/bundle/manifests/*definition.yaml",
                "kubectl kustomize build/davit/manifests")) {
            assertThat(author.run(output)).contains("self.minSize <= self.size", "default: 3", "specReplicasPath");
        }
    }

    @Test
    @Order(8)
    void buildsCrlfProjectInPathWithSpaces(@TempDir Path directory) throws Exception {
        Terminal author = Checkout.newProjectTerminal(directory);
        author.run("./davit new 'My Projects (1)/web-pages'");
        author.run("cd My Projects (1)/web-pages");
        author.run("find pom.xml src -type f -exec sed -i 's/$/\\r/' {} +");

        assertThat(author.run("./mvnw package")).containsPattern("Tests run: [1-9]");

        assertThat(author.run("helm template target/davit/chart"))
                .contains("aggregate-to-edit")
                .doesNotContain("\r", "\\r");
    }

    private static void edit(String file, String old, String replacement) throws IOException {
        Path path = terminal.directory().resolve(file);
        String text = Files.readString(path);
        assertThat(text).contains(old);
        Files.writeString(path, text.replace(old, replacement));
    }
}
