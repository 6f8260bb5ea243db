package io.davit.maven;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.maven.CdsArchive.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class CdsArchiveTest {

    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    private Path project;
    private Path classes;
    private Path library;

    /** The library has a program that prints which resource of a name it finds first. */
    @BeforeEach
    void createProject(@TempDir Path temp) throws IOException {
        project = Files.createDirectory(temp.resolve("my project"));
        classes = Files.createDirectory(project.resolve("classes"));
        Files.writeString(classes.resolve("greeting.txt"), "project");
        Path source = Files.writeString(project.resolve("DavitServer.java"), """
                package io.davit.apiserver;
                public class DavitServer {
                    public static void main(String[] arguments) throws Exception {
                        System.out.write(ClassLoader.getSystemResourceAsStream("greeting.txt").readAllBytes());
                        System.out.println(" wins");
                    }
                }
                """);
        library = project.resolve("library.jar");
        runTool("javac", "-d", project.resolve("library"), source);
        runTool("jar", "cf", library, "-C", project.resolve("library"), ".");
    }

    @Test
    void archivesTheClassesOfOneRunForTheNext() throws Exception {
        CdsArchive archive = open("--enable-native-access=ALL-UNNAMED -Dother=option");
        assertThat(archive.state(Instant.now())).isEqualTo(State.UNRECORDED);
        assertThat(run(archive)).isEqualTo("project wins\n");
        assertThat(archive.state(Instant.now())).isEqualTo(State.RECORDED);

        Process creation = archive.create();
        assertThat(archive.state(Instant.now())).isEqualTo(State.CREATING);
        creation.waitFor();

        assertThat(open("--enable-native-access=ALL-UNNAMED").state(Instant.now()))
                .isEqualTo(State.READY);
        assertThat(run(archive, "-Xlog:class+load")).contains("DavitServer source: shared objects file");
        assertThat(run(archive, "--add-opens=java.base/java.lang=ALL-UNNAMED")).isEqualTo("project wins\n");

        Files.setLastModifiedTime(library, FileTime.fromMillis(0));
        assertThat(open("--enable-native-access=ALL-UNNAMED").state(Instant.now()))
                .isEqualTo(State.UNRECORDED);
        assertThat(archive.java()).doesNotExist();
    }

    @Test
    void triesAgainAfterAKilledCreation() throws Exception {
        CdsArchive archive = open("");
        run(archive);
        Files.createFile(archive.log());

        assertThat(archive.state(Instant.now())).isEqualTo(State.CREATING);
        assertThat(archive.state(Instant.now().plus(Duration.ofMinutes(11)))).isEqualTo(State.RECORDED);
    }

    @Test
    void doesNotRepeatAFailedCreation() throws Exception {
        CdsArchive archive = open("--add-modules missing.module");
        run(archive);
        archive.create().waitFor();

        assertThat(archive.state(Instant.now().plus(Duration.ofDays(1)))).isEqualTo(State.FAILED);
        assertThat(archive.log()).content().contains("missing.module");
    }

    @Test
    void keepsAJarBehindTheProjectThatOverridesItsResource() throws Exception {
        Path defaults = Files.createDirectory(project.resolve("defaults"));
        Files.writeString(defaults.resolve("greeting.txt"), "library");
        Path jar = project.resolve("defaults.jar");
        runTool("jar", "cf", jar, "-C", defaults, ".");
        List<Path> classPath = List.of(classes, jar, library);

        List<Path> archivable = ArchivableJars.of(classPath);

        assertThat(archivable).containsExactly(library);
        CdsArchive archive = CdsArchive.open(project.resolve("archives"), JAVA_HOME, archivable, "");
        assertThat(run(archive, classPath)).isEqualTo("project wins\n");
    }

    private CdsArchive open(String argLine) throws IOException {
        return CdsArchive.open(project.resolve("archives"), JAVA_HOME, List.of(library), argLine);
    }

    private String run(CdsArchive archive, String... options) throws IOException {
        return run(archive, List.of(classes, library), options);
    }

    private static String run(CdsArchive archive, List<Path> classPath, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(archive.java().toString(), "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of(options));
        command.add("io.davit.apiserver.DavitServer");
        ProcessBuilder java = new ProcessBuilder(command).redirectErrorStream(true);
        java.environment().remove("JAVA_TOOL_OPTIONS");
        java.environment()
                .put("CLASSPATH", classPath.stream().map(Path::toString).collect(Collectors.joining(":")));
        return new String(java.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void runTool(String name, Object... arguments) {
        String[] strings = Stream.of(arguments).map(String::valueOf).toArray(String[]::new);
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, strings))
                .isZero();
    }
}
