package io.davit.bench;

import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measures admission webhooks against a baseline that allows everything without parsing. The webhooks and their clients
 * share this process.
 */
public final class ReviewBench {

    private static final String RAW = "raw server";
    private static final int CLIENTS = 16;
    private static final int FIRST_TURNS = 4;
    private static final int TURNS = 5;
    private static final double HALF = 0.5;
    private static final double MOST = 0.99;

    private ReviewBench() {}

    /**
     * Runs the benchmark and returns the result table.
     *
     * @param webhooks the webhook URLs by title, all on one server
     * @param review the AdmissionReview to send, with its {@code uid} near the start
     * @param turn how long each webhook is loaded per round
     */
    public static String run(Map<String, URI> webhooks, byte[] review, Duration turn, PrintStream progress) {
        Map<String, List<LoadResult>> turns = new LinkedHashMap<>();
        try (ReviewServer raw = new ReviewServer();
                LoadTarget asked = target(webhooks.values().iterator().next().resolve("/"));
                LoadTarget beside = target(URI.create(raw.url()))) {
            for (int i = -FIRST_TURNS; i < TURNS; i++) {
                progress.println(i < 0 ? "  warming up" : "  round " + (i + 1));
                if (i == 0) {
                    turns.clear();
                }
                add(
                        turns,
                        RAW,
                        ClosedLoopLoad.run(beside.usage(), CLIENTS, turn, client -> beside.review("/", review)));
                webhooks.forEach((title, url) -> add(
                        turns,
                        title,
                        ClosedLoopLoad.run(
                                asked.usage(), CLIENTS, turn, client -> asked.review(url.getPath(), review))));
            }
        }
        double rawRate = median(turns.getOrDefault(RAW, List.of()), LoadResult::perSecond);
        StringBuilder table = new StringBuilder(String.format(
                Locale.ROOT,
                "%-28s %13s %7s %11s %9s%n",
                CLIENTS + " clients",
                "reviews per s",
                "ratio",
                "median, ms",
                "99 %, ms"));
        turns.forEach((title, measured) -> table.append(line(title, measured, rawRate)));
        return table.toString();
    }

    private static void add(Map<String, List<LoadResult>> turns, String title, LoadResult loadResult) {
        turns.computeIfAbsent(title, any -> new ArrayList<>()).add(loadResult);
    }

    private static LoadTarget target(URI address) {
        return new LoadTarget(address, "", null, CLIENTS, new ProcessUsage(List.of()));
    }

    private static String line(String title, List<LoadResult> turns, double rawRate) {
        double rate = median(turns, LoadResult::perSecond);
        return String.format(
                Locale.ROOT,
                "%-28s %,13.0f %6.2f× %11.1f %9.1f%n",
                title,
                rate,
                rate / rawRate,
                median(turns, each -> each.percentile(HALF)),
                median(turns, each -> each.percentile(MOST)));
    }

    private static double median(List<LoadResult> turns, ToDoubleFunction<LoadResult> figure) {
        double[] values = turns.stream().mapToDouble(figure).toArray();
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
