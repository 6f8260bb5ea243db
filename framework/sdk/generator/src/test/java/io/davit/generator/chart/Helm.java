package io.davit.generator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The helm on the PATH.
 *
 * @param home where it finds a {@code kubeconfig}, and keeps its own files
 */
public record Helm(Path home) {

    /** Runs a command that must succeed, and returns its output. */
    public String run(String... arguments) throws IOException, InterruptedException {
        return run(true, arguments);
    }

    /** Writes the files of a chart, and returns its directory. */
    Path writeChart(Map<String, String> files) throws IOException {
        Path chart = home.resolve("chart");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = chart.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return chart;
    }

    /** The manifests of the release {@code shop} with these values, which are YAML. */
    public List<JsonNode> template(Path chart, String values, String... flags)
            throws IOException, InterruptedException {
        Path file = Files.writeString(home.resolve("values.yaml"), values);
        List<String> arguments = new ArrayList<>(List.of("template", "shop", chart.toString(), "-f", file.toString()));
        arguments.addAll(List.of(flags));
        String output = run(arguments.toArray(String[]::new));
        return new YAMLMapper()
                        .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                        .readerFor(JsonNode.class)
                        .<JsonNode>readValues(output.substring(output.indexOf("---\n")))
                        .readAll()
                        .stream()
                        .filter(JsonNode::isObject)
                        .toList();
    }

    public static List<JsonNode> filterByKind(String kind, List<JsonNode> manifests) {
        return manifests.stream()
                .filter(each -> each.path("kind").asText().equals(kind))
                .toList();
    }

    /** Runs a command that must fail, and returns its output. */
    public String runExpectingFailure(String... arguments) throws IOException, InterruptedException {
        return run(false, arguments);
    }

    private String run(boolean expectSuccess, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("helm"));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().put("KUBECONFIG", home.resolve("kubeconfig").toString());
        process.environment().put("HOME", home.toString());
        Process running = process.start();
        try (InputStream out = running.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(running.waitFor() == 0).as(text).isEqualTo(expectSuccess);
            return text;
        }
    }
}
