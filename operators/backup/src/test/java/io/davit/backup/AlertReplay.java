package io.davit.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.davit.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Replays hourly scrapes through the chart's alerting rules, with Prometheus' own evaluator. */
final class AlertReplay {

    private static final int WEEK = 168;

    /** Appended to the chart's group, so that they see the alerts of the same evaluation. */
    private static final String ORACLE_RULES = """
  - record: missed_alert
    expr: expected_alert unless on (alertname) ALERTS{alertstate="firing"}
  - record: false_alert
    expr: ALERTS{alertstate="firing"} and on () healthy
""";

    private final Map<String, Map<Integer, String>> samples = new TreeMap<>();
    private int hours;

    void addHour(String scrape, Set<String> expectedAlerts, boolean healthy) {
        scrape.lines()
                .filter(line -> !line.startsWith("#"))
                .forEach(line ->
                        add(line.substring(0, line.lastIndexOf(' ')), line.substring(line.lastIndexOf(' ') + 1)));
        expectedAlerts.forEach(alert -> add("expected_alert{alertname=\"" + alert + "\"}", "1"));
        add("healthy", healthy ? "1" : "_");
        add("leader_election_master_status", "1");
        add("davit_backup_operator", "1");
        hours++;
    }

    private void add(String series, String value) {
        samples.computeIfAbsent(series, _ -> new HashMap<>()).put(hours, value);
    }

    void assertAlertsAsExpected(Path directory) throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("rules.yaml"),
                "groups:\n" + Files.readString(Path.of("src/main/chart/files/alerts/backup.yaml")) + ORACLE_RULES);
        ObjectNode file = Json.object().put("evaluation_interval", "1h");
        file.putArray("rule_files").add("rules.yaml");
        ObjectNode test = file.putArray("tests").addObject().put("interval", "1h");
        samples.forEach((series, values) -> test.withArrayProperty("input_series")
                .addObject()
                .put("series", series)
                .put(
                        "values",
                        IntStream.range(0, hours)
                                .mapToObj(hour -> values.getOrDefault(hour, "_"))
                                .collect(Collectors.joining(" "))));
        for (int hour = hours - 1; hour > 0; hour -= WEEK) {
            // The sample of the last term shows that this week is still stored.
            test.withArrayProperty("promql_expr_test")
                    .addObject()
                    .put("eval_time", hour + "h")
                    .put(
                            "expr",
                            "last_over_time(missed_alert[1w]) or last_over_time(false_alert[1w]) or davit_backup_operator")
                    .putArray("exp_samples")
                    .addObject()
                    .put("labels", "davit_backup_operator")
                    .put("value", 1);
        }
        runPromtool(Files.write(directory.resolve("test.yaml"), Json.bytes(file)));
    }

    static void runPromtool(Path testFile) throws IOException, InterruptedException {
        Process promtool = new ProcessBuilder("promtool", "test", "rules", testFile.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
