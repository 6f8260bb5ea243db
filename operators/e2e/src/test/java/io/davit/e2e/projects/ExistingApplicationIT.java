package io.davit.e2e.projects;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of an application with Spring MVC, Security and JPA on the supported versions of Java and Spring Boot. */
@Tag("e2e")
class ExistingApplicationIT {

    private Terminal terminal;

    @BeforeEach
    void copyProject(@TempDir Path temp) throws Exception {
        terminal = Checkout.newProjectTerminal(temp);
        terminal.run("cp -r %s/. ."
                .formatted(Terminal.quote(
                        Path.of("src/test/projects/existing-application").toAbsolutePath())));
    }

    /** With one carrier thread, a pinned virtual thread that waits for the embedded API server blocks it. */
    @Test
    void worksOnTheOldestJavaAndSpringBoot() throws Exception {
        String output = terminal.run(mavenCommand("-Djdk.virtualThreadScheduler.parallelism=1")
                + " -Djvm=\"$(realpath \"$(command -v java-21)\")\"");

        assertThat(output).contains("using Java 21", "(v4.0.0)", "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(terminal.run("cat target/davit/chart/files/crds/*")).contains("The heading of the start page.");
    }

    @Test
    void worksOnTheNewestJavaAndSpringBoot() throws Exception {
        String version = System.getProperty("spring-boot.version");
        useSpringBoot(version);

        assertThat(terminal.run(mavenCommand("")))
                .contains("(v" + version + ")", "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void rejectsSpringBoot3AndListsSupportedVersions() throws Exception {
        useSpringBoot("3.5.9");
        terminal.run(
                "sed -i s/starter-webmvc/starter-web/ pom.xml && sed -i 's/HttpSecurity http)/& throws Exception/' src/main/java/com/example/shop/*");

        for (String flags : List.of("", " -Ddavit.skip -Dtest=StorefrontsTest")) {
            assertThat(terminal.run("! " + mavenCommand("") + flags))
                    .contains("Davit supports Spring Boot 4.0", "uses 3.5.9");
        }
    }

    private void useSpringBoot(String version) throws Exception {
        terminal.run("sed -i 's/<version>4.0.0/<version>%s/' pom.xml".formatted(version));
    }

    private static String mavenCommand(String jvmFlags) {
        return "MAVEN_OPTS=-XX:TieredStopAtLevel=1 %s -B -ntp test '-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC %s'"
                .formatted(Terminal.quote(Checkout.ROOT.resolve("mvnw")), jvmFlags);
    }
}
