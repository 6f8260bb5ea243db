package io.davit.webhook.server;

import java.time.Duration;

/**
 * The resource limits for webhook requests.
 *
 * @param maxBodyBytes the maximum size of a request body
 * @param maxInFlightBytes the maximum total size of in-flight requests
 * @param defaultTimeout the timeout if the API server specifies none
 */
public record ReviewLimits(int maxBodyBytes, long maxInFlightBytes, Duration defaultTimeout) {

    /**
     * Request bodies may use one eighth of the heap. Parsed and with its response, a request needs several times its
     * size.
     */
    private static final int HEAP_TO_IN_FLIGHT_BYTES_RATIO = 8;

    /**
     * The default limits. An AdmissionReview has at most two objects of 3 MiB each, but a ConversionReview for a list
     * page is larger.
     */
    public static final ReviewLimits DEFAULT = new ReviewLimits(
            64 << 20, Runtime.getRuntime().maxMemory() / HEAP_TO_IN_FLIGHT_BYTES_RATIO, Duration.ofSeconds(10));

    /**
     * The share of the timeout reserved for the response, which must arrive before the API server gives up or the cause
     * is lost.
     */
    private static final int TIMEOUT_TO_MARGIN_RATIO = 10;

    private static final long MIN_TIMEOUT_MILLIS = 100;

    public ReviewLimits {
        maxBodyBytes = (int) Math.min(maxBodyBytes, maxInFlightBytes);
    }

    /**
     * @param requested the request's {@code timeout} parameter, such as {@code 3s}; ignored if it is empty or malformed
     */
    Duration handlerTimeout(String requested) {
        Duration total = defaultTimeout;
        if (requested.endsWith("s") && requested.length() < 8) {
            try {
                total = Duration.ofMillis(
                        Math.round(Double.parseDouble(requested.substring(0, requested.length() - 1)) * 1000));
            } catch (NumberFormatException other) {
                // A malformed timeout falls back to the default.
            }
        }
        return total.minus(total.dividedBy(TIMEOUT_TO_MARGIN_RATIO)).compareTo(Duration.ofMillis(MIN_TIMEOUT_MILLIS))
                        > 0
                ? total.minus(total.dividedBy(TIMEOUT_TO_MARGIN_RATIO))
                : Duration.ofMillis(MIN_TIMEOUT_MILLIS);
    }
}
