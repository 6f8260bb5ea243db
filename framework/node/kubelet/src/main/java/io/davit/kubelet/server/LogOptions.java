package io.davit.kubelet.server;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.OptionalLong;

/** The options of a log request. */
record LogOptions(
        boolean follow,
        boolean previous,
        boolean timestamps,
        OptionalLong tailLines,
        OptionalLong limitBytes,
        OptionalLong sinceSeconds,
        String sinceTime) {

    static LogOptions fromQuery(KubeletExchange request) {
        return new LogOptions(
                request.booleanParameter("follow"),
                request.booleanParameter("previous"),
                request.booleanParameter("timestamps"),
                request.longParameter("tailLines"),
                request.longParameter("limitBytes"),
                request.longParameter("sinceSeconds"),
                request.parameter("sinceTime"));
    }

    Instant resolveSinceTime(Instant now) {
        if (sinceSeconds.isPresent()) {
            return now.minusSeconds(Math.min(sinceSeconds.getAsLong(), now.getEpochSecond()));
        }
        try {
            return sinceTime.isEmpty() ? Instant.EPOCH : Instant.parse(sinceTime);
        } catch (DateTimeParseException e) {
            throw HttpStatusException.badRequest(
                    "sinceTime must be a timestamp such as 2026-01-31T10:00:00Z, not " + sinceTime);
        }
    }
}
