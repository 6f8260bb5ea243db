package io.davit.apiserver.aggregation;

import io.davit.model.internal.ExponentialBackoff;
import io.davit.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The last known state of an extension API server.
 *
 * @param availability null before the first probe
 * @param resourceList its latest {@code APIResourceList}; empty before the first response
 * @param openApiV3Url the path and query of its OpenAPI v3 document; empty if it has none
 * @param openApiV2 the part of its OpenAPI v2 document for this version; empty if it has none
 * @param failureCount the number of consecutive failed probes
 * @param nextProbeTime the time of the next probe
 */
record ExtensionServerState(
        ExtensionServer server,
        @Nullable Availability availability,
        JsonNode resourceList,
        String openApiV3Url,
        JsonNode openApiV2,
        int failureCount,
        Instant nextProbeTime) {

    private static final ExponentialBackoff BACKOFF =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(30));

    static ExtensionServerState unknown(ExtensionServer server) {
        return new ExtensionServerState(server, null, Json.object(), "", Json.object(), 0, Instant.MIN);
    }

    boolean isUnavailable() {
        return availability != null && !availability.available();
    }

    ExtensionServerState withSuccess(JsonNode resources, String newOpenApiV3Url, JsonNode newOpenApiV2, Instant now) {
        return new ExtensionServerState(
                server, Availability.PASSED, resources, newOpenApiV3Url, newOpenApiV2, 0, now.plus(BACKOFF.max()));
    }

    /** Records a failed probe. The resources are retained, and discovery reports them as stale. */
    ExtensionServerState withFailure(Availability reason, Instant now) {
        return new ExtensionServerState(
                server,
                reason,
                resourceList,
                openApiV3Url,
                openApiV2,
                failureCount + 1,
                now.plus(BACKOFF.delayAfter(failureCount)));
    }
}
