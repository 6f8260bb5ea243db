package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;

/** The cause of a permanent failure. */
public record Failure(
        @JsonPropertyDescription("The time of the failure.") Instant time,

        @JsonPropertyDescription("A machine-readable CamelCase reason, such as NoSpace.")
        String reason,

        @JsonPropertyDescription("A human-readable description of the failure.")
        String message) {}
