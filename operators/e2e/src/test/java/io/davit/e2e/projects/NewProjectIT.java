package io.davit.e2e.projects;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Guide;
import io.davit.e2e.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds a new project with the libraries that {@code davit new} writes into it. */
@Tag("e2e")
class NewProjectIT {

    private final Terminal terminal = Checkout.newTerminal();

    @TempDir
    private Path temp;

    @BeforeEach
    void createProject() throws Exception {
        terminal.run(Checkout.DAVIT_COMMAND + " new " + quote(temp.resolve("my projects/shop")));
        terminal.run("cd " + temp.resolve("my projects/shop"));
    }

    @Test
    void buildsBehindAMirrorOfAllRepositories() throws Exception {
        Path mirror = temp.resolve("mirror");
        terminal.run("./mvnw -q test-compile -Dmaven.repo.local=%1$s && rm -rf target %1$s/io/davit"
                .formatted(quote(mirror)));
        Files.writeString(terminal.directory().resolve("settings.xml"), """
                <settings><mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors></settings>
                """.formatted(mirror.toUri()));

        terminal.run("./mvnw -q test-compile -s settings.xml -Dmaven.repo.local=" + quote(temp.resolve("cache")));

        assertThat(terminal.directory().resolve("target/classes/META-INF/fabric8"))
                .isNotEmptyDirectory();
    }

    @Test
    void testsWithoutWarningsAndSoonWithAnArchive() throws Exception {
        // Maven itself warns if a mirror does not serve the list of a repository's prefixes.
        Pattern warning = Pattern.compile("\\bWARN(?!.*/prefixes\\.txt)|warning:|self-attaching");
        assertThat(terminal.run("./mvnw test")).doesNotContainPattern(warning);
        assertThat(terminal.run("./mvnw test")).contains("Creating a CDS archive");
        terminal.run("until ls target/davit/test-jvm/* | grep -qE '^(classes.jsa|failed)$'; do sleep 1; done");

        assertThat(terminal.run("JDK_JAVA_OPTIONS=-Xlog:class+load:file=target/classes-%p.log ./mvnw test"))
                .contains("Tests run: 1, Failures: 0")
                .doesNotContainPattern(warning);
        assertThat(terminal.run("grep -h 'DavitServer source' target/classes-*.log"))
                .contains("shared objects file");
    }

    @Test
    void startsAfterSpringAotProcessing() throws Exception {
        terminal.run(Guide.readPage("packaging.md").commandContaining("process-aot"));

        assertThat(terminal.run(
                        "\"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -Duser.home=. -Dspring.aot.enabled=true"
                                + " -Dspring.context.exit=onRefresh -jar target/*.jar"))
                .contains("Starting AOT-processed");
        assertThat(terminal.run("cat target/classes/META-INF/native-image/*/*/*.json"))
                .contains("WebPage$Spec");
    }
}
