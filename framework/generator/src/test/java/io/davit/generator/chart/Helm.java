package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The helm on the PATH.
 *
 * @param home where it finds a {@code kubeconfig}, and keeps its own files
 */
public record Helm(Path home) {

    /** Runs it successfully, and gives what it prints. */
    public String run(String... arguments) throws IOException, InterruptedException {
        return run(true, arguments);
    }

    /** The same where it has to fail. */
    String fail(String... arguments) throws IOException, InterruptedException {
        return run(false, arguments);
    }

    private String run(boolean succeeds, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().put("KUBECONFIG", home.resolve("kubeconfig").toString());
        process.environment().put("HOME", home.toString());
        Process running = process.start();
        try (InputStream out = running.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(running.waitFor() == 0).as(text).isEqualTo(succeeds);
            return text;
        }
    }
}
