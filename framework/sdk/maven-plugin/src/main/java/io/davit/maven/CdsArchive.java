package io.davit.maven;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.davit.model.internal.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The CDS archive of some JARs for one JDK. A test run records the classes that it loads, a background process archives
 * them, and later runs map the archive instead of loading them.
 *
 * <p>A server that outlives the tests would save more time, but tests share its clock and read its store in the same
 * JVM. An AOT cache is rejected as soon as a class comes from a directory.
 */
final class CdsArchive {

    enum State {
        /** No test has started the embedded API server, whose classes are most of the archive. */
        UNRECORDED,
        RECORDED,
        CREATING,
        READY,
        FAILED
    }

    private static final String SERVER_CLASS = "io/davit/apiserver/DavitServer ";

    /** A process that has left no result after this time was killed. */
    private static final Duration CREATION_TIMEOUT = Duration.ofMinutes(10);

    /** The JVM rejects an archive that was created with other values for these options. */
    private static final Pattern RELEVANT_OPTION = Pattern.compile("(?<=^|\\s)("
            + "--(enable-native-access|add-(opens|exports|reads|modules))[= ]\\S+"
            + "|--enable-preview|-XX:[+-]Use\\w+)(?=\\s|$)");

    private final Path directory;

    private CdsArchive(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens the archive of these inputs, and deletes those of other inputs.
     *
     * @param argLine the options of the test JVM
     */
    static CdsArchive open(Path parent, Path javaHome, List<Path> jars, String argLine) throws IOException {
        String options = RELEVANT_OPTION
                .matcher(argLine)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        String release = Files.readString(javaHome.resolve("release"));
        StringBuilder inputs =
                new StringBuilder().append(javaHome).append(release).append(options);
        for (Path jar : jars) {
            inputs.append(jar).append(Files.size(jar)).append(Files.getLastModifiedTime(jar));
        }
        Path directory = parent.resolve(
                UUID.nameUUIDFromBytes(inputs.toString().getBytes(UTF_8)).toString());
        CdsArchive archive = new CdsArchive(directory);
        if (!Files.isExecutable(archive.java())) {
            FileTrees.delete(Files.createDirectories(parent));
            Files.createDirectories(directory.resolve("bin"));
            Files.write(
                    directory.resolve("jars"), jars.stream().map(Path::toString).toList());
            Files.writeString(directory.resolve("options"), options);
            Files.writeString(directory.resolve("java-home"), javaHome.toString());
            // Surefire reads the Java version from this file.
            Files.writeString(directory.resolve("release"), release);
            writeScript("create-archive.sh", directory.resolve("create-archive.sh"));
            writeScript("test-jvm.sh", archive.java());
        }
        return archive;
    }

    private static void writeScript(String resource, Path file) throws IOException {
        try (InputStream in = Objects.requireNonNull(CdsArchive.class.getResourceAsStream(resource))) {
            Files.copy(in, file);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Returns a replacement for the {@code java} command, which records the classes or uses the archive. */
    Path java() {
        return directory.resolve("bin/java");
    }

    Path log() {
        return directory.resolve("create-archive.log");
    }

    State state(Instant now) throws IOException {
        if (Files.exists(directory.resolve("classes.jsa"))) {
            return State.READY;
        }
        if (Files.exists(directory.resolve("failed"))) {
            return State.FAILED;
        }
        if (Files.exists(log()) && Files.getLastModifiedTime(log()).toInstant().isAfter(now.minus(CREATION_TIMEOUT))) {
            return State.CREATING;
        }
        return recordedClasses().isPresent() ? State.RECORDED : State.UNRECORDED;
    }

    /** Starts a process that archives the recorded classes. It may outlive the build, and ends by itself. */
    Process create() throws IOException {
        Files.writeString(directory.resolve("classes.txt"), recordedClasses().orElseThrow(), ISO_8859_1);
        return new ProcessBuilder(directory.resolve("create-archive.sh").toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    /** Returns the longest class list of any test JVM, without the partial line that a killed one leaves. */
    private Optional<String> recordedClasses() throws IOException {
        String longest = "";
        try (DirectoryStream<Path> lists = Files.newDirectoryStream(directory, "*.classlist")) {
            for (Path list : lists) {
                String classes = Files.readString(list, ISO_8859_1);
                if (!classes.contains(SERVER_CLASS)) {
                    Files.delete(list);
                } else if (classes.length() > longest.length()) {
                    longest = classes;
                }
            }
        }
        return longest.isEmpty() ? Optional.empty() : Optional.of(longest.substring(0, longest.lastIndexOf('\n') + 1));
    }
}
