package io.davit.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.await.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code davit console} on a free port, in a thread of its own. */
final class RunningConsole implements AutoCloseable {

    private static final Pattern URL_PATTERN = Pattern.compile(" is at (\\S+)");

    private final StringWriter output = new StringWriter();
    private final Thread thread;

    /** Returns when the command serves the console, or has failed. */
    RunningConsole(String... options) {
        String[] line = Stream.concat(Stream.of("console", "--port=0"), Stream.of(options))
                .toArray(String[]::new);
        PrintWriter out = new PrintWriter(output);
        thread = Thread.ofPlatform()
                .daemon()
                .start(() -> Davit.commandLine(line).setOut(out).setErr(out).execute(line));
        Await.atMost(Duration.ofMinutes(1)).until(() -> output().contains("Sign in with") || !thread.isAlive());
    }

    String output() {
        return output.toString();
    }

    String url() {
        assertThat(output()).containsPattern(URL_PATTERN);
        return URL_PATTERN.matcher(output()).results().findFirst().orElseThrow().group(1);
    }

    @Override
    public void close() {
        thread.interrupt();
        Await.atMost(Duration.ofMinutes(1)).until(() -> !thread.isAlive());
    }
}
