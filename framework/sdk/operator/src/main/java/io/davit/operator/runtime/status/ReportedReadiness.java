package io.davit.operator.runtime.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the {@code Ready} and {@code Stalled} conditions of a resource say, whichever framework wrote them.
 *
 * @param reason that of {@code Stalled} if it is true, and otherwise that of {@code Ready}
 * @param notReadySince null if the resource is ready, or if its conditions have no valid time
 */
public record ReportedReadiness(
        boolean ready,
        boolean stalled,
        String reason,
        @Nullable Instant notReadySince) {

    /** Returns empty if the resource has neither condition. */
    public static Optional<ReportedReadiness> of(HasMetadata resource) {
        JsonNode status = Readiness.statusOf(resource);
        Optional<JsonNode> ready = find(status, ResourceConditions.READY_TYPE);
        Optional<JsonNode> stalled =
                find(status, ResourceConditions.STALLED_TYPE).filter(ReportedReadiness::isTrue);
        Optional<JsonNode> failing =
                ready.filter(condition -> !isTrue(condition)).or(() -> stalled);
        return stalled.or(() -> ready)
                .map(condition -> new ReportedReadiness(
                        failing.isEmpty(),
                        stalled.isPresent(),
                        ResourceConditions.normalizeReason(
                                condition.path("reason").asText("")),
                        failing.flatMap(ReportedReadiness::lastTransitionTime).orElse(null)));
    }

    private static Optional<JsonNode> find(JsonNode status, String type) {
        return status.path("conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asText().equals(type))
                .findFirst();
    }

    private static boolean isTrue(JsonNode condition) {
        return condition.path("status").asText().equalsIgnoreCase("True");
    }

    private static Optional<Instant> lastTransitionTime(JsonNode condition) {
        return parseTime(condition.path("lastTransitionTime").asText());
    }

    static Optional<Instant> parseTime(@Nullable String time) {
        try {
            return Optional.ofNullable(time).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
