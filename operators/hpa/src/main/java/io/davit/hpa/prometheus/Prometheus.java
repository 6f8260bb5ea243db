package io.davit.hpa.prometheus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.hpa.decision.Metrics.MissingException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client for the Prometheus query API.
 *
 * @param url the server URL; <code>{namespace}</code> is replaced with the HPA's namespace, for multi-tenant proxies
 * @param timeout the query timeout
 * @param maxAge the maximum age of a sample
 * @param tokenFile a file with a bearer token, which may be rotated; null for none
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/api/">HTTP API</a>
 */
public record Prometheus(
        String url,
        Duration timeout,
        Duration maxAge,
        @Nullable Path tokenFile) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Runs an instant query. */
    List<PrometheusSeries> query(String namespace, String query) throws MissingException {
        List<PrometheusSeries> found = send(namespace, query);
        return found.stream().anyMatch(PrometheusSeries::isStored)
                ? recent(found, send(namespace, "timestamp(" + query + "\n)"))
                : found;
    }

    /**
     * Filters out stale samples. Older servers ignore {@code lookback_delta}, and sample timestamps require a separate
     * query.
     */
    private List<PrometheusSeries> recent(List<PrometheusSeries> found, List<PrometheusSeries> times) {
        Map<Map<String, String>, Instant> measured = times.stream()
                .collect(Collectors.toMap(
                        PrometheusSeries::labels,
                        each -> Instant.ofEpochMilli(Math.round(each.value() * 1000)),
                        (one, _) -> one));
        return found.stream()
                .map(each -> each.at(measured.getOrDefault(each.withoutName(), Instant.MIN)))
                .filter(each ->
                        !each.at().plus(maxAge).isBefore(found.getFirst().at()))
                .toList();
    }

    private List<PrometheusSeries> send(String namespace, String query) throws MissingException {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url.replace("{namespace}", namespace).replaceAll("/+$", "") + "/api/v1/query"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form(Map.of(
                        "query", query,
                        "timeout", timeout.toMillis() + "ms",
                        "lookback_delta", maxAge.toMillis() + "ms"))));
        if (tokenFile != null) {
            request.header("Authorization", "Bearer " + token(tokenFile));
        }
        return read(BoundedHttpClient.send(request, timeout));
    }

    private static String form(Map<String, String> parameters) {
        return new TreeMap<>(parameters)
                .entrySet().stream()
                        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&"));
    }

    private static String token(Path file) throws MissingException {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new MissingException("cannot read the Prometheus token: " + e.getMessage());
        }
    }

    private static List<PrometheusSeries> read(HttpResponse<String> response) throws MissingException {
        JsonNode answer;
        try {
            answer = JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new MissingException("not a Prometheus API response: HTTP status " + response.statusCode());
        }
        if (!"success".equals(answer.path("status").asText())) {
            throw new MissingException(
                    answer.has("error")
                            ? answer.path("errorType").asText() + ": "
                                    + answer.path("error").asText()
                            : "not a Prometheus API response: HTTP status " + response.statusCode());
        }
        JsonNode result = answer.path("data").path("result");
        String type = answer.path("data").path("resultType").asText();
        return switch (type) {
            case "vector" ->
                result.valueStream()
                        .map(each -> series(each.path("metric"), each.path("value")))
                        .toList();
            case "scalar" -> List.of(series(JSON.createObjectNode(), result));
            default -> throw new MissingException("the query returned a " + type + " instead of one value per series");
        };
    }

    private static PrometheusSeries series(JsonNode metric, JsonNode value) {
        Map<String, String> labels = metric.properties().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, label -> label.getValue().asText()));
        return new PrometheusSeries(
                labels,
                number(value.path(1).asText()),
                Instant.ofEpochMilli(Math.round(value.path(0).asDouble() * 1000)));
    }

    /** Parses a Go floating-point number. */
    static double number(String text) {
        return switch (text) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            case "" -> Double.NaN; // a histogram has no value
            default -> Double.parseDouble(text);
        };
    }
}
