package io.davit.webhook.server;

import java.time.Duration;

/**
 * What a question may cost.
 *
 * @param bodyBytes how large it may be
 * @param openBytes how large all may be together that have no answer yet
 * @param time how long an answer may take where the API server does not say
 */
public record ReviewLimits(int bodyBytes, long openBytes, Duration time) {

    /** Of the heap, for questions as they are sent. As objects, and with its answer, one needs several times as much. */
    private static final int SHARE = 8;

    /** A review has two objects at most, of 3 MiB each; a page of objects to convert is larger. */
    public static final ReviewLimits USUAL =
            new ReviewLimits(64 << 20, Runtime.getRuntime().maxMemory() / SHARE, Duration.ofSeconds(10));

    /** What is left for the way back: our answer has to be there before the API server gives up, or nobody learns why. */
    private static final int MARGIN = 10;

    private static final long LEAST = 100;

    public ReviewLimits {
        bodyBytes = (int) Math.min(bodyBytes, openBytes);
    }

    /** @param asked the {@code timeout} of the question, such as {@code 3s}; empty or unreadable where there is none */
    Duration deadline(String asked) {
        Duration whole = time;
        if (asked.endsWith("s") && asked.length() < 8) {
            try {
                whole = Duration.ofMillis(
                        Math.round(Double.parseDouble(asked.substring(0, asked.length() - 1)) * 1000));
            } catch (NumberFormatException other) {
                // Whoever asks in another way waits as long as usual.
            }
        }
        return whole.minus(whole.dividedBy(MARGIN)).compareTo(Duration.ofMillis(LEAST)) > 0
                ? whole.minus(whole.dividedBy(MARGIN))
                : Duration.ofMillis(LEAST);
    }
}
