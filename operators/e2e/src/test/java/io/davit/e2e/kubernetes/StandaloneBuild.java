package io.davit.e2e.kubernetes;

import static io.davit.e2e.Terminal.quote;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import io.davit.e2e.standalone.ShopProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The chart of a standalone project, whose image a node has. Later builds of the project leave it alone. */
record StandaloneBuild(Path chart) {

    /** Builds the project as it is now, with this version. */
    static StandaloneBuild of(ShopProject project, String version, Node node) throws IOException, InterruptedException {
        Path pom = project.file("pom.xml");
        Files.writeString(
                pom,
                Files.readString(pom)
                        .replaceFirst("(<artifactId>shop</artifactId>\\s*<version>)[^<]*", "$1" + version));
        Terminal terminal = project.terminal();
        terminal.run(
                "rm -rf target && ./mvnw -B package davit:image -DskipTests -Ddavit.aot=false -Ddavit.baseImage=tar://"
                        + quote(baseImage(project)));
        node.importArchive(quote(project.file("target/davit/image")) + "/*.tar");
        return new StandaloneBuild(Files.move(
                project.file("target/davit/chart"),
                project.file("../chart-" + version).normalize()));
    }

    /** The project's default base image would have to be pulled. This one is Davit's, with {@code cat} added. */
    private static Path baseImage(ShopProject project) throws IOException, InterruptedException {
        Path archive = project.file("../base.tar").normalize();
        if (Files.notExists(archive)) {
            Path files = Files.createDirectory(archive.resolveSibling("base"));
            Terminal terminal = project.terminal().duplicate();
            terminal.run("cd " + files);
            String digest = terminal.run("tar -xf " + Checkout.artifactPath("davit-base", "tar")
                            + " && mkdir -p usr/bin && cp /bin/busybox usr/bin/cat && tar -cf cat.tar usr"
                            + " && sha256sum cat.tar | cut -d ' ' -f 1 && gzip cat.tar")
                    .strip();
            edit(
                    files.resolve("manifest.json"),
                    json -> json.get(0).withArray("/Layers").add("cat.tar.gz"));
            edit(
                    files.resolve("config.json"),
                    json -> json.withArray("/rootfs/diff_ids").add("sha256:" + digest));
            terminal.run("tar -cf %s *.json *.tar.gz".formatted(quote(archive)));
        }
        return archive;
    }

    private static void edit(Path file, Consumer<JsonNode> change) {
        JsonNode json = JsonMapper.shared().readTree(file);
        change.accept(json);
        JsonMapper.shared().writeValue(file, json);
    }
}
