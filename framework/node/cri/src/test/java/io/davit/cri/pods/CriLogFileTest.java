package io.davit.cri.pods;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.kubelet.access.LogConsumer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CriLogFileTest {

    private static final String TIMESTAMP_PREFIX = "2026-01-31T10:00:00.123456789Z ";

    @TempDir
    Path tempDir;

    private interface Step {
        void run() throws IOException;
    }

    /** Reads once after each step. */
    private static List<String> readAfterEachStep(CriLogFile log, Step... steps) throws Exception {
        List<String> lines = new ArrayList<>();
        Iterator<Step> next = List.of(steps).iterator();
        log.read(new LogConsumer() {
            @Override
            public void write(Instant time, byte[] content) {
                lines.add(new String(content, UTF_8));
            }

            @Override
            public Optional<Instant> awaitNextEndTime() throws IOException {
                if (!next.hasNext()) {
                    return Optional.empty();
                }
                next.next().run();
                return Optional.of(Instant.MAX);
            }

            @Override
            public Instant since() {
                return Instant.MIN;
            }
        });
        return lines;
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Test
    void buffersPartialEntries() throws Exception {
        Path file = tempDir.resolve("0.log");

        assertThat(readAfterEachStep(
                        new CriLogFile(file),
                        () -> append(file, TIMESTAMP_PREFIX + "stdout P grü\n" + TIMESTAMP_PREFIX + "stdout F ß"),
                        () -> append(file, " dich\n" + TIMESTAMP_PREFIX + "stderr F \n")))
                .containsExactly("grü", "ß dich\n", "\n");
    }

    @Test
    void emitsAnUnterminatedLastLine() throws Exception {
        Path file = tempDir.resolve("0.log");
        append(file, TIMESTAMP_PREFIX + "stdout F first\n" + TIMESTAMP_PREFIX + "stdout P <h1>Ahoy</h1>\n");

        assertThat(readAfterEachStep(new CriLogFile(file), () -> {})).containsExactly("first\n", "<h1>Ahoy</h1>");
        assertThat(new CriLogFile(file).readTail()).isEqualTo("first\n<h1>Ahoy</h1>");
    }

    @Test
    void followsLogAcrossRotationWithoutLosingLines() throws Exception {
        Path file = tempDir.resolve("0.log");
        CriLogFile log = new CriLogFile(file);
        AtomicInteger reopened = new AtomicInteger();
        String large = (TIMESTAMP_PREFIX + "stdout F " + "x".repeat(1 << 14) + "\n").repeat(700);

        List<String> lines = readAfterEachStep(log, () -> append(file, TIMESTAMP_PREFIX + "stdout F first\n"), () -> {
            log.rotate(reopened::incrementAndGet);
            append(file, large);
            log.rotate(reopened::incrementAndGet);
            append(file, TIMESTAMP_PREFIX + "stdout F last\n");
        });

        assertThat(reopened).hasValue(1);
        assertThat(Files.size(file)).isLessThan(100);
        assertThat(lines).hasSize(702).startsWith("first\n").endsWith("last\n");
        assertThat(readAfterEachStep(log, () -> {})).hasSize(702);
    }
}
