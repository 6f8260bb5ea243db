package io.davit.e2e.standalone;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adds what other Spring applications have to the project of {@code davit new --standalone}. */
@Tag("e2e")
class SpringApplicationIT {

    private static final String BOOT = "org.springframework.boot";
    private static final Path SOURCES = Path.of("src/test/projects/portal");
    private static final String MAIN = "src/main/java/com/example/shop";
    private static final String TEST = "src/test/java/com/example/shop";

    @TempDir
    Path temp;

    @ParameterizedTest
    @CsvSource({"webmvc, Portal", "webflux, ReactivePortal"})
    void oneTestCoversAControllerRbacAndTheOperator(String stack, String controller) throws Exception {
        ShopProject project = ShopProject.create(temp);
        for (String starter : List.of(stack, stack + "-test", "security", "security-test")) {
            project.addDependency(BOOT, "spring-boot-starter-" + starter);
        }
        copy(project, MAIN, controller + ".java", "Orders.java");
        copy(project, TEST, controller + "Test.java");
        copy(project, "src/test/resources", "team.yaml");

        assertThat(project.terminal().run("./mvnw -B test"))
                .contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void loadsInASpringBootTestAndRunsWithLazyInitialization() throws Exception {
        ShopProject project = ShopProject.create(temp);
        copy(project, TEST, "ContextTest.java");
        project.replace(
                "src/main/resources/application.properties",
                "spring.application.name",
                "spring.main.lazy-initialization=true\nspring.application.name");

        Path jar = project.build("shop", "");

        assertThat(project.file("target/surefire-reports/com.example.shop.ContextTest.txt"))
                .content()
                .contains("Tests run: 1");
        try (ShopProcess shop = new ShopProcess(temp.resolve("run"), "")) {
            shop.start(jar);
            shop.apply(Files.readString(project.file("src/test/resources/orders.yaml")));
            shop.awaitReady("database/orders");
            shop.close();
            assertThat(shop.log()).doesNotContain(" WARN ", " ERROR ");
        }
    }

    @Test
    void theDockerfilesTrainingRunLeavesFlywaysDatabaseAlone() throws Exception {
        ShopProject project = ShopProject.create(temp);
        project.addDependency(BOOT, "spring-boot-starter-flyway");
        project.addDependency("org.postgresql", "postgresql");
        project.replace(
                "src/main/resources/application.properties",
                "spring.application.name",
                "spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop\nspring.application.name");
        Path jar = project.build("shop", "-DskipTests");
        assertThat(project.file("Dockerfile"))
                .content()
                .contains("COPY src/main/image/ ./", "\"@jvm.options\", \"@training.options\"");

        project.terminal().run("cd src/main/image");
        String log = project.terminal()
                .run("JDK_JAVA_OPTIONS='@jvm.options @training.options -Dspring.context.exit=onRefresh' "
                        + ShopProcess.JAVA + quote(jar));

        assertThat(log).contains("operator runtime classes for the AOT cache").doesNotContain(" ERROR ");
    }

    private static void copy(ShopProject project, String directory, String... files) throws IOException {
        for (String file : files) {
            Files.copy(SOURCES.resolve(file), project.file(directory).resolve(file));
        }
    }
}
