package io.davit.apiserver.request;

import io.davit.model.error.ApiException;
import io.davit.model.text.Durations;
import io.davit.model.text.UnreadableException;
import io.davit.registry.request.Deadline;
import java.time.Duration;

/** Computes a request's deadline from its {@code timeout} parameter, capped at the server's request timeout. */
public final class RequestTimeout {

    /** The maximum duration of a write. One that takes longer is assumed to be stuck. */
    private static final Duration MAX_WRITE_TIMEOUT = Duration.ofSeconds(34);

    private RequestTimeout() {}

    /**
     * Returns the deadline of a request that has just arrived.
     *
     * @param max the server's request timeout
     * @throws ApiException 400 if the timeout parameter is invalid
     */
    public static Deadline deadlineFor(RequestInfo info, Query query, Duration max) {
        if (info.isLongRunning()) {
            return Deadline.NONE;
        }
        boolean isSingleWrite = !info.isReadOnly() && !info.verb().equals("deletecollection");
        Duration limit = isSingleWrite && max.compareTo(MAX_WRITE_TIMEOUT) > 0 ? MAX_WRITE_TIMEOUT : max;
        String requested = query.firstValue("timeout");
        if (requested.isEmpty()) {
            return Deadline.after(limit);
        }
        try {
            Duration timeout = Durations.parse(requested);
            return Deadline.after(timeout.isPositive() && timeout.compareTo(limit) < 0 ? timeout : limit);
        } catch (UnreadableException e) {
            throw ApiException.badRequest("invalid timeout specified in the request URL - " + e.message());
        }
    }
}
