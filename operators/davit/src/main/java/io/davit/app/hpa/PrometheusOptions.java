package io.davit.app.hpa;

import io.davit.app.cli.DurationFlag;
import io.davit.hpa.http.Endpoint;
import io.davit.hpa.prometheus.Prometheus;
import io.davit.hpa.replay.PrometheusLoadSource;
import io.davit.hpa.replay.ReplayException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code davit hpa replay} that select a time range in Prometheus. */
final class PrometheusOptions {

    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);

    @Option(names = "--prometheus", paramLabel = "URL", description = "Read the load from this Prometheus server.")
    private @Nullable String url;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "The start of the time range: an age such as 7d, or a time such as 2026-03-01T00:00:00Z (default: a week before its end).")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "The end of the time range (default: now).")
    private @Nullable String to;

    @Option(
            names = "--query",
            paramLabel = "NAME=PROMQL",
            description = "The query for the total of a metric or trigger (default: the trigger's own); repeatable.")
    private Map<String, String> queries = new HashMap<>();

    @Option(
            names = "--prometheus-header",
            paramLabel = "NAME=VALUE",
            description = "A request header, such as X-Scope-OrgID=shop; repeatable.")
    private Map<String, String> headers = new HashMap<>();

    @Option(names = "--prometheus-token-file", paramLabel = "FILE", description = "A file with a bearer token.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--prometheus-ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the CAs that verify the server.")
    private @Nullable Path caFile;

    /** Returns null without {@code --prometheus}. */
    @Nullable
    PrometheusLoadSource toPrometheusLoad(CommandSpec spec, Instant now) {
        if (url == null) {
            if (Stream.of(from, to, tokenFile, caFile).anyMatch(Objects::nonNull)
                    || !queries.isEmpty()
                    || !headers.isEmpty()) {
                throw new ParameterException(
                        spec.commandLine(), "--from, --to, --query and --prometheus-* require --prometheus");
            }
            return null;
        }
        try {
            Endpoint.parseUrl(url);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--prometheus " + e.getMessage());
        }
        Instant end = to == null ? now : parseTime(spec, "--to", to, now);
        Instant start = from == null ? end.minus(Duration.ofDays(7)) : parseTime(spec, "--from", from, now);
        try {
            return new PrometheusLoadSource(
                    new Prometheus(url, QUERY_TIMEOUT, null, tokenFile, caFile, headers), start, end, queries);
        } catch (ReplayException e) {
            throw new ParameterException(spec.commandLine(), "--from and --to: " + e.getMessage());
        }
    }

    private static Instant parseTime(CommandSpec spec, String option, String text, Instant now) {
        if (!text.contains("-")) {
            return now.minus(DurationFlag.parse(spec, option, text, Duration.ZERO));
        }
        try {
            return Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
        } catch (DateTimeParseException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be an age such as 7d or a time such as 2026-03-01T00:00:00Z, not " + text);
        }
    }
}
