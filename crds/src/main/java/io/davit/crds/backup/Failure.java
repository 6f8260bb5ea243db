package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;

/** The cause of a permanent failure. */
public record Failure(
        @JsonPropertyDescription("When it was given up.") Instant time,

        @JsonPropertyDescription("In one word, such as NoSpace.")
        String reason,

        @JsonPropertyDescription("In a sentence.") String message) {}
