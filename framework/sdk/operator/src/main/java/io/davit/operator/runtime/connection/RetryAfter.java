package io.davit.operator.runtime.connection;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfig;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Honors the {@code Retry-After} header of 429 and 5xx responses. fabric8 reads the header, but retries after its own
 * backoff.
 *
 * <p>A delay within the request timeout is waited out. With a longer one the request fails immediately, as do its
 * retries until the delay has passed.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#name-retry-after">RFC 9110</a>
 */
final class RetryAfter implements Interceptor {

    static final String INTERCEPTOR_NAME = "retry-after";

    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration MAX_DELAY = Duration.ofMinutes(10);

    private record Target(String method, String path) {
        static Target of(HttpRequest request) {
            return new Target(request.method(), request.uri().getRawPath());
        }
    }

    /** @param deadlineNanos in {@link System#nanoTime()} */
    private record Delay(int statusCode, long deadlineNanos) {
        long remainingNanos() {
            return deadlineNanos - System.nanoTime();
        }
    }

    private final Map<Target, Delay> delaysByTarget = new ConcurrentHashMap<>();

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (!delaysByTarget.isEmpty()) {
            delaysByTarget.values().removeIf(delay -> delay.remainingNanos() <= 0);
            Delay delay = delaysByTarget.get(Target.of(request));
            if (delay != null) {
                throw retryLaterException(request, delay);
            }
        }
    }

    @Override
    public CompletableFuture<Boolean> afterFailure(BasicBuilder builder, HttpResponse<?> response, RequestTags tags) {
        Optional<Duration> requestedDelay =
                shouldRetry(response, tags) ? parseRetryAfterHeader(response.header("Retry-After")) : Optional.empty();
        if (requestedDelay.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        Duration time = requestedDelay.get().compareTo(MAX_DELAY) < 0 ? requestedDelay.get() : MAX_DELAY;
        Delay delay = new Delay(response.code(), System.nanoTime() + time.toNanos());
        if (isWithinRequestTimeout(response.request(), time)) {
            return new CompletableFuture<Boolean>().completeOnTimeout(false, time.toNanos(), TimeUnit.NANOSECONDS);
        }
        delaysByTarget.put(Target.of(response.request()), delay);
        if (response.body() instanceof AsyncBody body) {
            body.cancel();
        }
        return CompletableFuture.failedFuture(retryLaterException(response.request(), delay));
    }

    /**
     * Returns whether to retry. Callers that disable retries have their own backoff, and a 429 for an eviction means
     * that a PodDisruptionBudget denied it.
     */
    private static boolean shouldRetry(HttpResponse<?> response, RequestTags tags) {
        RequestConfig config = tags.getTag(RequestConfig.class);
        return (response.code() == TOO_MANY_REQUESTS || response.code() >= 500)
                && !(config != null && Integer.valueOf(0).equals(config.getRequestRetryBackoffLimit()))
                && !response.request().uri().getRawPath().endsWith("/eviction");
    }

    private static boolean isWithinRequestTimeout(HttpRequest request, Duration delay) {
        Duration timeout = request instanceof StandardHttpRequest standard ? standard.getTimeout() : null;
        return timeout == null || timeout.isZero() || delay.compareTo(timeout) < 0;
    }

    private static Optional<Duration> parseRetryAfterHeader(@Nullable String header) {
        if (header == null) {
            return Optional.empty();
        }
        try {
            String value = header.strip();
            Duration delay = value.chars().allMatch(Character::isDigit)
                    ? Duration.ofSeconds(Long.parseLong(value))
                    : Duration.between(Instant.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME));
            return Optional.of(delay).filter(Duration::isPositive);
        } catch (NumberFormatException | DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static KubernetesClientException retryLaterException(HttpRequest request, Delay delay) {
        String message = "%s %s: the API server responded with %d and asked to retry later"
                .formatted(request.method(), request.uri().getRawPath(), delay.statusCode());
        return new KubernetesClientException(
                message,
                delay.statusCode(),
                new StatusBuilder()
                        .withCode(delay.statusCode())
                        .withReason(delay.statusCode() == TOO_MANY_REQUESTS ? "TooManyRequests" : "ServiceUnavailable")
                        .withMessage(message)
                        .withNewDetails()
                        .withRetryAfterSeconds((int) TimeUnit.NANOSECONDS.toSeconds(delay.remainingNanos()) + 1)
                        .endDetails()
                        .build());
    }
}
