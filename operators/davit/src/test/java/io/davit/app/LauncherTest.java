package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@code davit} script in a checkout whose build fails. */
class LauncherTest {

    @TempDir
    private Path checkout;

    @BeforeEach
    void copyLauncherScripts() throws IOException {
        Files.createDirectory(checkout.resolve(".mvn"));
        for (String script : List.of("davit", ".mvn/find-jdk.sh")) {
            Files.copy(Path.of("../..", script), checkout.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    @Test
    void printsModuleProgressAndMavenErrors() throws Exception {
        stubMaven("""
                echo '[INFO] Building Davit model 0.1.0-SNAPSHOT        [2/40]'
                echo '[INFO] Building jar: /checkout/target/model.jar'
                echo '[INFO] Building Davit schema 0.1.0-SNAPSHOT       [5/40]'
                echo '[ERROR] cannot find symbol'
                """);

        assertThat(runAndReadStderr("version"))
                .containsSubsequence(
                        "davit: [1/40] Davit model", "davit: [2/40] Davit schema", "[ERROR] cannot find symbol")
                .hasSize(5);
    }

    @Test
    void buildsTheGradlePluginOnlyOnceAProjectNeedsIt() throws Exception {
        stubMaven("printf '%s\\n' \"$@\" | grep gradle");

        assertThat(runAndReadStderr("new", "shop")).contains("-Ddavit.gradle=false");
        assertThat(runAndReadStderr("new", "shop", "--gradle")).contains("-Ddavit.gradle=true");

        Path libraries = Files.createDirectories(checkout.resolve("operators/davit/target/classes/libraries"));
        Files.createFile(libraries.resolve("io.davit.gradle.plugin.jar"));

        assertThat(runAndReadStderr("up")).contains("-Ddavit.gradle=true");
    }

    @Test
    void showsWhyMavenDidNotStart() throws Exception {
        stubMaven("echo 'Maven is missing' >&2");

        assertThat(runAndReadStderr("version")).contains("Maven is missing");
    }

    @Test
    void failsIfItCannotCreateTheBuildDirectory() throws Exception {
        // A file is in the way, because permissions do not stop root.
        Files.createFile(checkout.resolve("operators"));

        assertThat(runAndReadStderr("version").getFirst()).endsWith("operators/davit/target is not writable.");
    }

    @Test
    void jvmWarningsGoToStandardError() throws Exception {
        // A young generation that exceeds its maximum causes a warning on every platform.
        Process java = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "@src/main/jvm.options",
                        "-XX:NewSize=64m",
                        "-version")
                .start();

        assertThat(java.getErrorStream()).asString(StandardCharsets.UTF_8).contains("[warning]");
        assertThat(java.getInputStream()).isEmpty();
    }

    private void stubMaven(String script) throws IOException {
        Path wrapper = Files.writeString(checkout.resolve("mvnw"), "#!/bin/sh\n" + script + "\nexit 1\n");
        assertThat(wrapper.toFile().setExecutable(true)).isTrue();
    }

    private List<String> runAndReadStderr(String... arguments) throws Exception {
        ProcessBuilder launcher = new ProcessBuilder(checkout.resolve("davit").toString());
        launcher.command().addAll(List.of(arguments));
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = launcher.start();
        List<String> lines = process.errorReader(StandardCharsets.UTF_8).lines().toList();
        assertThat(process.waitFor()).isEqualTo(1);
        return lines;
    }
}
