package io.davit.crds.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PrinterColumn;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The progress of the data transfer of a backup or restore. */
public record Transfer(
        @JsonPropertyDescription("The number of bytes transferred so far, before deduplication and compression.")
        long bytesDone,

        @JsonPropertyDescription("The expected number of bytes. Unset if it is unknown or has been exceeded.") @Nullable
        Long totalBytes,

        @JsonPropertyDescription("The estimated time at which the transfer ends. Unset if there is no estimate.")
        @Nullable
        Instant estimatedCompletionTime,

        @PrinterColumn(name = "Time Left")
        @JsonPropertyDescription("The estimated remaining time in human-readable form, such as 3m20s.")
        @Nullable
        String timeLeft) {}
