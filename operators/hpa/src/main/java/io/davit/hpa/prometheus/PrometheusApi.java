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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A client for the Prometheus query API.
 *
 * @param maxAge the age of a sample beyond which a result counts as incomplete; null for no limit
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/api/">HTTP API</a>
 */
public record PrometheusApi(
        BoundedHttpClient http,
        Endpoint server,
        Duration timeout,
        @Nullable Duration maxAge) {

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();
    private static final String FAILURE_PREFIX = "unable to fetch metrics from Prometheus: ";
    private static final Duration DEFAULT_LOOKBACK = Duration.ofMinutes(5);

    /** Well below Prometheus' limit of 11,000, so that a response has room for dozens of series. */
    private static final int POINTS_PER_REQUEST = 720;

    /** Runs an instant query exactly as it is written. */
    public QueryResult query(String query) throws MissingException {
        try {
            if (maxAge == null) {
                return instantQuery(query, "");
            }
            // Managed services reject this parameter, so it is sent only if the configuration depends on it.
            return maxAge.compareTo(DEFAULT_LOOKBACK) > 0
                    ? instantQuery(query, "&lookback_delta=" + maxAge.toMillis() + "ms")
                    : queryWithMaxAge(query, maxAge);
        } catch (MissingException e) {
            throw new MissingException(FAILURE_PREFIX + e.getMessage());
        }
    }

    /** Old samples mark the result as incomplete. Omitting them would make a full queue look empty. */
    private QueryResult queryWithMaxAge(String query, Duration limit) throws MissingException {
        QueryResult result = instantQuery(query, "");
        String recent = PromQl.withMaxAge(query, limit);
        if (result.series().isEmpty()
                || recent.equals(query)
                || result.approximatelyEquals(instantQuery(
                        recent, "&time=" + result.series().getFirst().timestamp()))) {
            return result;
        }
        return new QueryResult(
                result.series(),
                "the result depends on samples older than %d s (davit.hpa.prometheus.max-age)"
                        .formatted(limit.toSeconds()));
    }

    /** Returns the sum of the query's series at each step at which it has any. */
    public Map<Instant, Double> queryRange(
            String query, Instant from, Instant to, Duration step, boolean nonFiniteAsZero) throws MissingException {
        Map<Instant, Double> sums = new HashMap<>();
        try {
            for (Instant start = from; !start.isAfter(to); start = start.plus(step.multipliedBy(POINTS_PER_REQUEST))) {
                Instant end = start.plus(step.multipliedBy(POINTS_PER_REQUEST - 1));
                JsonNode body = send(
                        "query_range",
                        query,
                        "&start=" + start + "&end=" + (end.isAfter(to) ? to : end) + "&step=" + step.toSeconds() + "s");
                String gap = partialResponseReason(body);
                if (gap != null) {
                    throw new MissingException(gap);
                }
                for (JsonNode series : body.path("data").path("result")) {
                    for (JsonNode point : series.path("values")) {
                        double value = parseNumber(point.path(1).asText());
                        sums.merge(
                                parseTime(point), nonFiniteAsZero && !Double.isFinite(value) ? 0 : value, Double::sum);
                    }
                }
            }
        } catch (MissingException e) {
            throw new MissingException(FAILURE_PREFIX + e.getMessage());
        }
        return sums;
    }

    private JsonNode send(String operation, String query, String parameters) throws MissingException {
        String form = "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + "&timeout=" + timeout.toMillis()
                + "ms" + parameters;
        return parseResponse(http.send(server.withPath("/api/v1/" + operation), form, timeout));
    }

    private static JsonNode parseResponse(BoundedHttpClient.Response response) throws MissingException {
        String unexpectedResponseMessage = "not a Prometheus API response: " + response.describeStatus();
        JsonNode body;
        try {
            body = OBJECT_MAPPER.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new MissingException(unexpectedResponseMessage);
        }
        if (body.path("error").has("message")) { // the format of Google's APIs
            throw new MissingException(response.describeStatus() + ": "
                    + body.path("error").path("message").asText());
        }
        if (!"success".equals(body.path("status").asText())) {
            throw new MissingException(
                    body.has("error")
                            ? body.path("errorType").asText() + ": "
                                    + body.path("error").asText()
                            : unexpectedResponseMessage);
        }
        return body;
    }

    private QueryResult instantQuery(String query, String parameters) throws MissingException {
        JsonNode body = send("query", query, parameters);
        JsonNode result = body.path("data").path("result");
        String type = body.path("data").path("resultType").asText();
        List<PrometheusSeries> series = switch (type) {
            case "vector" ->
                result.valueStream()
                        .map(each -> parseSeries(each.path("metric"), each.path("value")))
                        .toList();
            case "scalar" -> List.of(parseSeries(OBJECT_MAPPER.createObjectNode(), result));
            default -> throw new MissingException("the query returned a " + type + " instead of one value per series");
        };
        return new QueryResult(series, partialResponseReason(body));
    }

    /**
     * Detects a partial response: VictoriaMetrics flags it, and Thanos and remote read report it as a warning. Warnings
     * that start with "PromQL" concern the query instead.
     */
    private static @Nullable String partialResponseReason(JsonNode body) {
        return body.path("warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(warning -> !warning.startsWith("PromQL "))
                .findFirst()
                .map(warning -> "the response is partial: " + warning)
                .orElse(body.path("isPartial").asBoolean() ? "the response is partial" : null);
    }

    private static PrometheusSeries parseSeries(JsonNode metric, JsonNode value) {
        Map<String, String> labels = metric.properties().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, label -> label.getValue().asText()));
        return new PrometheusSeries(labels, parseNumber(value.path(1).asText()), parseTime(value));
    }

    private static Instant parseTime(JsonNode point) {
        return Instant.ofEpochMilli(Math.round(point.path(0).asDouble() * 1000));
    }

    /** Parses a Go floating-point number. Anything else, such as the absent value of a histogram, is NaN. */
    static double parseNumber(String text) {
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
