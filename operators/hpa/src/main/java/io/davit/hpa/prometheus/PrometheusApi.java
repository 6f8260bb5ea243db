package io.davit.hpa.prometheus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.hpa.decision.Metrics.MissingException;
import io.davit.hpa.http.BoundedHttpClient;
import io.davit.hpa.http.Endpoint;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client for the Prometheus query API.
 *
 * @param maxAge the maximum age of a sample
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/api/">HTTP API</a>
 */
public record PrometheusApi(BoundedHttpClient http, Endpoint server, Duration timeout, Duration maxAge) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int BAD_REQUEST = 400;

    /** Runs an instant query. */
    public QueryResult query(String query) throws MissingException {
        try {
            String limited = PromQl.withMaxAge(query, maxAge);
            BoundedHttpClient.Response response = send(limited);
            // A syntax error must refer to the user's own text.
            return read(response.status() == BAD_REQUEST && !limited.equals(query) ? send(query) : response);
        } catch (MissingException e) {
            throw new MissingException("unable to fetch metrics from Prometheus: " + e.getMessage());
        }
    }

    private BoundedHttpClient.Response send(String query) throws MissingException {
        String form = "lookback_delta=%dms&query=%s&timeout=%dms"
                .formatted(maxAge.toMillis(), URLEncoder.encode(query, StandardCharsets.UTF_8), timeout.toMillis());
        return http.send(server.below("/api/v1/query"), form, timeout);
    }

    private static QueryResult read(BoundedHttpClient.Response response) throws MissingException {
        String foreign = "not a Prometheus API response: " + response.describeStatus();
        JsonNode body;
        try {
            body = JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new MissingException(foreign);
        }
        if (!"success".equals(body.path("status").asText())) {
            throw new MissingException(
                    body.has("error")
                            ? body.path("errorType").asText() + ": "
                                    + body.path("error").asText()
                            : foreign);
        }
        JsonNode result = body.path("data").path("result");
        String type = body.path("data").path("resultType").asText();
        List<PrometheusSeries> series = switch (type) {
            case "vector" ->
                result.valueStream()
                        .map(each -> series(each.path("metric"), each.path("value")))
                        .toList();
            case "scalar" -> List.of(series(JSON.createObjectNode(), result));
            default -> throw new MissingException("the query returned a " + type + " instead of one value per series");
        };
        return new QueryResult(series, gap(body));
    }

    /**
     * Detects a partial response: VictoriaMetrics flags it, and Thanos and remote read report it as a warning. Warnings
     * that start with "PromQL" concern the query instead.
     */
    private static @Nullable String gap(JsonNode body) {
        return body.path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(warning -> !warning.startsWith("PromQL "))
                .findFirst()
                .map(warning -> "the response is partial: " + warning)
                .orElse(body.path("isPartial").asBoolean() ? "the response is partial" : null);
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

    /** Parses a Go floating-point number. Anything else, such as the absent value of a histogram, is NaN. */
    static double number(String text) {
        try {
            return switch (text) {
                case "+Inf" -> Double.POSITIVE_INFINITY;
                case "-Inf" -> Double.NEGATIVE_INFINITY;
                default -> Double.parseDouble(text);
            };
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
