package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import io.davit.registry.request.Deadline;
import java.time.Duration;

/** Computes a request's deadline from its {@code timeout} parameter, capped at the server's request timeout. */
public final class RequestTimeout {

    /** The maximum duration of a write. One that takes longer is assumed to be stuck. */
    private static final Duration LONGEST_WRITE = Duration.ofSeconds(34);

    private RequestTimeout() {}

    /**
     * Returns the deadline of a request that has just arrived.
     *
     * @param most the server's request timeout
     * @throws ApiException 400 if the timeout parameter is invalid
     */
    public static Deadline of(RequestInfo info, Query query, Duration most) {
        if (info.isLongRunning()) {
            return Deadline.NONE;
        }
        boolean one = !info.readOnly() && !info.verb().equals("deletecollection");
        Duration longest = one && most.compareTo(LONGEST_WRITE) > 0 ? LONGEST_WRITE : most;
        String asked = query.first("timeout");
        if (asked.isEmpty()) {
            return Deadline.in(longest);
        }
        try {
            Duration timeout = Durations.parse(asked);
            return Deadline.in(timeout.isPositive() && timeout.compareTo(longest) < 0 ? timeout : longest);
        } catch (UnreadableException e) {
            throw ApiException.badRequest("invalid timeout specified in the request URL - " + e.message());
        }
    }
}
