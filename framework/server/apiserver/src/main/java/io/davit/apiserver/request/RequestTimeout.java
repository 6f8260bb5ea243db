package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import io.davit.registry.request.Deadline;
import java.time.Duration;

/** How long a request may take: as long as its {@code timeout} says, but no longer than the server lets it. */
public final class RequestTimeout {

    /** What is longer waits for something that will not come. */
    private static final Duration LONGEST_WRITE = Duration.ofSeconds(34);

    private RequestTimeout() {}

    /**
     * The deadline of a request that has just come.
     *
     * @param most how long the server lets any request take
     * @throws ApiException 400 when its timeout cannot be read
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
