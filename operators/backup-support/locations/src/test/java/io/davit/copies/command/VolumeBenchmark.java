package io.davit.copies.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Davit with restic: a first backup, a second one with 1% changed, and a restore. Each step is a new process,
 * and Davit's has the JVM flags of the operator's image and the heap of the chart's default values.
 *
 * <p>Runs only if selected with {@code -Dtest}. Needs restic, GNU tar and GNU time.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
class VolumeBenchmark {

    private static final int MEMORY_LIMIT_MIB = 512;

    @TempDir
    Path temp;

    private record Usage(double seconds, double cpuSeconds, double peakMebibytes, long storedBytes) {}

    @Test
    void largeFiles() throws Exception {
        int mebibytes = Integer.getInteger("davit.volume.mebibytes", 2048);
        compare("%,d MiB of large files".formatted(mebibytes), SampleVolume.ofLargeFiles(mebibytes));
    }

    @Test
    void smallFiles() throws Exception {
        int files = Integer.getInteger("davit.volume.files", 100_000);
        compare("%,d small files".formatted(files), SampleVolume.ofSmallFiles(files));
    }

    private void compare(String title, SampleVolume volume) throws Exception {
        Path files = Files.createDirectory(temp.resolve("volume"));
        volume.create(files);
        run(resticCommand("init"));
        System.out.printf("%n%s, %,d bytes; %s%n", title, size("volume"), run(List.of("restic", "version")));
        System.out.printf("%-32s%12s%12s%14s%n", "", "Davit", "restic", "Davit/restic");

        print("First backup", davit("backup", "first", "volume"), restic("backup", "volume"));
        volume.changeOnePercent(files);
        print("Second backup", davit("backup", "second", "volume"), restic("backup", "volume"));
        Files.createDirectory(temp.resolve("from-davit"));
        print(
                "Restore",
                davit("restore", "second", "from-davit"),
                restic("restore", "latest", "--target", "from-restic"));

        run(List.of("diff", "--recursive", "--brief", "volume", "from-davit"));
        run(List.of("diff", "--recursive", "--brief", "volume", "from-restic/volume"));
    }

    private Usage davit(String operation, String name, String directory) throws Exception {
        Path options = Path.of("../../distribution/src/main/operator.options").toAbsolutePath();
        Usage usage = measure(
                "davit",
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + options,
                        "-XX:MaxRAM=" + MEMORY_LIMIT_MIB + "m",
                        "-XX:MaxRAMPercentage=50",
                        // The JVM selects this collector in a container of that size.
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LocalVolumeTransfer.class.getName(),
                        operation,
                        "davit",
                        name,
                        directory));
        assertThat(usage.peakMebibytes()).isLessThan(MEMORY_LIMIT_MIB);
        return usage;
    }

    private Usage restic(String... arguments) throws Exception {
        return measure("restic", resticCommand(arguments));
    }

    private static List<String> resticCommand(String... arguments) {
        List<String> command = new ArrayList<>(List.of("restic", "--quiet", "--repo=restic", "--cache-dir=cache"));
        command.addAll(List.of(arguments));
        return command;
    }

    private Usage measure(String repository, List<String> command) throws Exception {
        // No step pays for the writes of the previous one.
        run(List.of("sync", "--file-system", "."));
        long before = size(repository);
        List<String> timed = new ArrayList<>(List.of("time", "--output=usage", "--format=%e %U %S %M"));
        timed.addAll(command);
        run(timed);
        double[] usage = Stream.of(Files.readString(temp.resolve("usage")).split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
        return new Usage(usage[0], usage[1] + usage[2], usage[3] / 1024, size(repository) - before);
    }

    private static void print(String step, Usage davit, Usage restic) {
        print(step + ", s", davit.seconds(), restic.seconds());
        print(step + ", CPU s", davit.cpuSeconds(), restic.cpuSeconds());
        print(step + ", peak RSS MiB", davit.peakMebibytes(), restic.peakMebibytes());
        if (restic.storedBytes() > 0) {
            print(step + ", stored MB", davit.storedBytes() / 1e6, restic.storedBytes() / 1e6);
        }
    }

    private static void print(String row, double davit, double restic) {
        System.out.printf("%-32s%12.2f%12.2f%14.3f%n", row, davit, restic, davit / restic);
    }

    private long size(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(temp.resolve(directory)))) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(temp.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("RESTIC_"));
        builder.environment().put("RESTIC_PASSWORD", "benchmark");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
