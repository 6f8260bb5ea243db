package io.davit.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.e2e.Checkout;
import io.davit.e2e.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The project of {@code davit new --standalone}, which a test edits and builds as its author would. */
record ShopProject(Terminal terminal) {

    private static final String SOURCES = "src/main/java/com/example/shop/";

    static ShopProject create(Path temp) throws IOException, InterruptedException {
        Terminal terminal = Checkout.newProjectTerminal(temp);
        terminal.run("export MAVEN_OPTS=-XX:TieredStopAtLevel=1");
        terminal.run("./davit new --standalone ../shop");
        terminal.run("cd ../shop");
        return new ShopProject(terminal);
    }

    Path file(String path) {
        return terminal.directory().resolve(path);
    }

    void addDependency(String group, String artifact) throws IOException {
        replace(
                "pom.xml",
                "\n  <dependencies>",
                "\n  <dependencies><dependency><groupId>%s</groupId><artifactId>%s</artifactId></dependency>"
                        .formatted(group, artifact));
    }

    void addClass(String name, String source) throws IOException {
        Files.writeString(file(SOURCES + name + ".java"), "package com.example.shop;\n" + source);
    }

    void editClass(String name, String text, String replacement) throws IOException {
        replace(SOURCES + name + ".java", text, replacement);
    }

    void replace(String path, String text, String replacement) throws IOException {
        String before = Files.readString(file(path));
        assertThat(before).contains(text);
        Files.writeString(file(path), before.replace(text, replacement));
    }

    /** Returns a jar that later builds leave alone. */
    Path build(String name, String options) throws IOException, InterruptedException {
        terminal.run("./mvnw -B package " + options);
        return Files.move(
                file("target/shop-0.1.0-SNAPSHOT.jar"),
                file("../" + name + ".jar").normalize());
    }
}
