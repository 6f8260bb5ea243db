package io.davit.apiserver.aggregation;

import io.davit.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What is known of an extension API server.
 *
 * @param availability null before it was asked
 * @param described the {@code APIResourceList} that it answered last; empty before it did
 * @param openApi the path and query of its OpenAPI v3 document; empty where it has none
 * @param definitions what its OpenAPI v2 document says of its version; empty where it has none
 * @param failures how often it did not answer, since it did
 * @param next when to ask it again
 */
record Extension(
        ExtensionServer server,
        @Nullable Availability availability,
        JsonNode described,
        String openApi,
        JsonNode definitions,
        int failures,
        Instant next) {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    static Extension unknown(ExtensionServer server) {
        return new Extension(server, null, Json.object(), "", Json.object(), 0, Instant.MIN);
    }

    boolean isAway() {
        return availability != null && !availability.available();
    }

    Extension answered(JsonNode resources, String document, JsonNode defined, Instant now) {
        return new Extension(server, Availability.PASSED, resources, document, defined, 0, now.plus(LONGEST));
    }

    /** It keeps its resources: discovery goes on telling of them, as stale. */
    Extension failed(Availability why, Instant now) {
        Duration wait = SHORTEST.multipliedBy(1L << Math.min(failures, 5));
        return new Extension(
                server,
                why,
                described,
                openApi,
                definitions,
                failures + 1,
                now.plus(wait.compareTo(LONGEST) < 0 ? wait : LONGEST));
    }
}
