package io.davit.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The project of {@code davit new --standalone}, which a test edits and builds as its author would. */
public record ShopProject(Terminal terminal) {

    private static final String SOURCES = "src/main/java/com/example/shop/";

    private static final String VERSION_2 = """
            import io.fabric8.kubernetes.model.annotation.*;

            @Group("example.com") @Kind("Database") @Version(value = "v2", storage = false)
            public class DatabaseV2 extends io.fabric8.kubernetes.client.CustomResource<DatabaseV2.Spec, Database.Status>
                    implements io.fabric8.kubernetes.api.model.Namespaced {
                public record Spec(int capacity, Integer backups) {}
            }
            """;

    private static final String CONVERSION = """
            import io.davit.operator.FieldConversion;
            import org.springframework.context.annotation.*;

            @Configuration
            class Versions {
                @Bean FieldConversion<Database, DatabaseV2> conversion() {
                    return FieldConversion.between(Database.class, DatabaseV2.class).rename("spec.gigabytes", "spec.capacity");
                }
            }
            """;

    public static ShopProject create(Path temp) throws IOException, InterruptedException {
        Terminal terminal = Checkout.newProjectTerminal(temp);
        terminal.run("export MAVEN_OPTS=-XX:TieredStopAtLevel=1");
        terminal.run("./davit new --standalone ../shop");
        terminal.run("cd ../shop");
        return new ShopProject(terminal);
    }

    public Path file(String path) {
        return terminal.directory().resolve(path);
    }

    public void addDependency(String group, String artifact) throws IOException {
        replace(
                "pom.xml",
                "\n  <dependencies>",
                "\n  <dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId></dependency>"
                        .formatted(group, artifact));
    }

    public void addClass(String name, String source) throws IOException {
        Files.writeString(file(SOURCES + name + ".java"), "package com.example.shop;\n" + source);
    }

    public void editClass(String name, String text, String replacement) throws IOException {
        replace(SOURCES + name + ".java", text, replacement);
    }

    public void replace(String path, String text, String replacement) throws IOException {
        String before = Files.readString(file(path));
        assertThat(before).contains(text);
        Files.writeString(file(path), before.replace(text, replacement));
    }

    /** Adds the field {@code spec.backups}, and serves {@code v2}, in which {@code spec.gigabytes} has another name. */
    public void addFieldAndApiVersion() throws IOException {
        editClass("Database", "int gigabytes", "int gigabytes, Integer backups");
        addClass("DatabaseV2", VERSION_2);
        addClass("Versions", CONVERSION);
    }

    /** Returns a jar that later builds leave alone. */
    Path build(String name, String options) throws IOException, InterruptedException {
        terminal.run("./mvnw -B package " + options);
        return Files.move(
                file("target/shop-0.1.0-SNAPSHOT.jar"),
                file("../" + name + ".jar").normalize());
    }
}
