package io.davit.repository.blobstore;

import java.time.Duration;

/** The limits that requests to all object stores have in common. */
final class RequestLimits {

    static final int CONCURRENCY = 16;
    static final int MAX_ATTEMPTS = 6;
    static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    static final Duration READ_TIMEOUT = Duration.ofMinutes(1);

    private RequestLimits() {}
}
