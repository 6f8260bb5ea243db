package io.davit.bench;

import static io.davit.model.internal.Benchmarks.median;

import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures admission webhooks against a baseline that allows everything without parsing. The webhooks and their clients
 * share this process.
 */
public final class ReviewBench {

    private static final String BASELINE_TITLE = "raw server";
    private static final int CLIENT_COUNT = 16;
    private static final int WARMUP_ROUNDS = 4;
    private static final int ROUND_COUNT = 5;
    private static final double P50 = 0.5;
    private static final double P99 = 0.99;

    private ReviewBench() {}

    /**
     * Runs the benchmark and returns the result table.
     *
     * @param webhooks the webhook URLs by title, all on one server
     * @param review the AdmissionReview to send, with its {@code uid} near the start
     * @param roundDuration how long each webhook is loaded per round
     */
    public static String run(Map<String, URI> webhooks, byte[] review, Duration roundDuration, PrintStream progress) {
        Map<String, List<LoadResult>> rounds = new LinkedHashMap<>();
        try (ReviewServer raw = new ReviewServer();
                LoadTarget target =
                        newLoadTarget(webhooks.values().iterator().next().resolve("/"));
                LoadTarget baseline = newLoadTarget(URI.create(raw.url()))) {
            for (int i = -WARMUP_ROUNDS; i < ROUND_COUNT; i++) {
                progress.println(i < 0 ? "  warming up" : "  round " + (i + 1));
                if (i == 0) {
                    rounds.clear();
                }
                addRound(
                        rounds,
                        BASELINE_TITLE,
                        ClosedLoopLoad.run(
                                baseline.usage(),
                                CLIENT_COUNT,
                                roundDuration,
                                client -> baseline.sendAdmissionReview("/", review)));
                webhooks.forEach((title, url) -> addRound(
                        rounds,
                        title,
                        ClosedLoopLoad.run(
                                target.usage(),
                                CLIENT_COUNT,
                                roundDuration,
                                client -> target.sendAdmissionReview(url.getPath(), review))));
            }
        }
        double baselineRate = median(rounds.getOrDefault(BASELINE_TITLE, List.of()), LoadResult::requestsPerSecond);
        StringBuilder table = new StringBuilder(String.format(
                Locale.ROOT,
                "%-28s %13s %7s %11s %9s%n",
                CLIENT_COUNT + " clients",
                "reviews per s",
                "ratio",
                "median, ms",
                "99 %, ms"));
        rounds.forEach((title, measured) -> table.append(formatLine(title, measured, baselineRate)));
        return table.toString();
    }

    private static void addRound(Map<String, List<LoadResult>> rounds, String title, LoadResult loadResult) {
        rounds.computeIfAbsent(title, key -> new ArrayList<>()).add(loadResult);
    }

    private static LoadTarget newLoadTarget(URI address) {
        return new LoadTarget(address, "", null, CLIENT_COUNT, new ProcessUsage(List.of()));
    }

    private static String formatLine(String title, List<LoadResult> rounds, double baselineRate) {
        double rate = median(rounds, LoadResult::requestsPerSecond);
        return String.format(
                Locale.ROOT,
                "%-28s %,13.0f %6.2f× %11.1f %9.1f%n",
                title,
                rate,
                rate / baselineRate,
                median(rounds, each -> each.percentileMillis(P50)),
                median(rounds, each -> each.percentileMillis(P99)));
    }
}
