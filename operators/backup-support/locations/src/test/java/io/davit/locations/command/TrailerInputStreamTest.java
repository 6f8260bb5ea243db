package io.davit.locations.command;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrailerInputStreamTest {

    private final List<String> events = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 4096, 1 << 20})
    void removesTrailerForAnyReadSize(int readSize) throws IOException {
        String data = "MARMAR-MARK".repeat(10_000);

        assertThat(readWithoutTrailer(inChunks(data + "MARKER007late", readSize)))
                .isEqualTo(data + "late");
        assertThat(events).containsExactly("007", "end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "data", "dataMARKER00"})
    void reportsNoTrailerForATruncatedStream(String truncated) throws IOException {
        readWithoutTrailer(inChunks(truncated, 3));

        assertThat(events).containsExactly("end");
    }

    @Test
    void shellWaitsForAcknowledgementAndPreservesExitCode() throws Exception {
        List<String> command = List.of("sh", "-c", "cat; printf %s \"$0\"; exit 3", "a 'b' $c");
        Process shell = new ProcessBuilder(AcknowledgedCommand.withExitCodeTrailer(command, "MARKER")).start();
        InputStream output = withoutTrailer(shell.getInputStream());

        assertThat(new String(output.readNBytes(8), US_ASCII)).isEqualTo("a 'b' $c");
        assertThat(events).containsExactly("103");
        assertThat(shell.isAlive()).isTrue();

        shell.getOutputStream().close();

        assertThat(output.read()).isEqualTo(-1);
        assertThat(shell.waitFor()).isEqualTo(3);
    }

    private String readWithoutTrailer(InputStream in) throws IOException {
        return new String(withoutTrailer(in).readAllBytes(), US_ASCII);
    }

    private InputStream withoutTrailer(InputStream in) {
        return new TrailerInputStream(in, "MARKER".getBytes(US_ASCII), 3, new TrailerInputStream.Listener() {
            @Override
            public void onTrailer(byte[] value) {
                events.add(new String(value, US_ASCII));
            }

            @Override
            public void onEnd() {
                events.add("end");
            }
        });
    }

    private static InputStream inChunks(String text, int size) {
        return new ByteArrayInputStream(text.getBytes(US_ASCII)) {
            @Override
            public synchronized int read(byte[] into, int offset, int length) {
                return super.read(into, offset, Math.min(length, size));
            }
        };
    }
}
