package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The project of {@code davit new}, which a test builds and installs as its author would. */
record WebPagesProject(Terminal terminal) {

    static WebPagesProject create(Path temp) throws IOException, InterruptedException {
        return create(Checkout.newProjectTerminal(temp));
    }

    static WebPagesProject create(Terminal terminal) throws IOException, InterruptedException {
        terminal.run("export MAVEN_OPTS=-XX:TieredStopAtLevel=1");
        terminal.run("./davit new ../web-pages");
        terminal.run("cd ../web-pages");
        return new WebPagesProject(terminal);
    }

    Path directory() {
        return terminal.directory();
    }

    /** Replaces the first match in one of the project's files. */
    void edit(String file, String regex, String replacement) throws IOException {
        Path path = directory().resolve(file);
        String text = Files.readString(path);
        assertThat(text).containsPattern(regex);
        Files.writeString(path, text.replaceFirst(regex, replacement));
    }

    /** Builds the chart and the image, and imports the image. The project's default base image would have to be pulled. */
    void buildFor(Node node) throws IOException, InterruptedException {
        terminal.run("./mvnw -B package davit:image -DskipTests -Ddavit.aot=false -Ddavit.baseImage=tar://"
                + Checkout.artifactPath("davit-base", "tar"));
        node.importArchive(quote(directory()) + "/target/davit/image/*.tar");
    }

    /** Installs or upgrades the release {@code web-pages} in the namespace {@code operators}. */
    void install(Node node, String values) throws IOException, InterruptedException {
        node.run("helm upgrade --install web-pages %s --namespace operators --create-namespace --wait --values %s"
                .formatted(quote(directory().resolve("target/davit/chart")), node.writeTempFile(values)));
    }
}
