package io.davit.apiserver.aggregation;

import io.davit.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The last known state of an extension API server.
 *
 * @param availability null before the first probe
 * @param described its latest {@code APIResourceList}; empty before the first response
 * @param openApi the path and query of its OpenAPI v3 document; empty if it has none
 * @param definitions the part of its OpenAPI v2 document for this version; empty if it has none
 * @param failures the number of consecutive failed probes
 * @param next the time of the next probe
 */
record ExtensionServerState(
        ExtensionServer server,
        @Nullable Availability availability,
        JsonNode described,
        String openApi,
        JsonNode definitions,
        int failures,
        Instant next) {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    static ExtensionServerState unknown(ExtensionServer server) {
        return new ExtensionServerState(server, null, Json.object(), "", Json.object(), 0, Instant.MIN);
    }

    boolean isAway() {
        return availability != null && !availability.available();
    }

    ExtensionServerState answered(JsonNode resources, String document, JsonNode defined, Instant now) {
        return new ExtensionServerState(
                server, Availability.PASSED, resources, document, defined, 0, now.plus(LONGEST));
    }

    /** Records a failed probe. The resources are retained, and discovery reports them as stale. */
    ExtensionServerState failed(Availability why, Instant now) {
        Duration wait = SHORTEST.multipliedBy(1L << Math.min(failures, 5));
        return new ExtensionServerState(
                server,
                why,
                described,
                openApi,
                definitions,
                failures + 1,
                now.plus(wait.compareTo(LONGEST) < 0 ? wait : LONGEST));
    }
}
