package io.davit.operator.runtime.monitoring;

import io.davit.operator.runtime.metrics.ReconcileOutcome;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.ReportedReadiness;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of one resource, as metrics show it. All methods are pure.
 *
 * @param notReady null if the resource is ready, or if its state is unknown
 */
record ResourceHealth(State state, String reason, @Nullable NotReady notReady) {

    private static final ResourceHealth READY = new ResourceHealth(State.READY, "Reconciled", null);
    private static final ResourceHealth UNKNOWN = new ResourceHealth(State.UNKNOWN, "NoReadyCondition", null);

    enum State {
        READY,
        RECONCILING,
        STALLED,
        UNKNOWN;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What the resource itself records, and therefore survives a restart.
     *
     * @param createdAt tells the resource from an earlier one with its name
     * @param since null unless a condition has that time
     */
    record NotReady(
            Instant createdAt,
            @Nullable Instant since,
            @Nullable Instant deletedAt,
            boolean paused) {}

    /** Returns the state after an annotated operator has reconciled the resource, whatever its status shows. */
    static ResourceHealth ofProblems(HasMetadata resource, List<Problem> problems, boolean paused) {
        if (problems.isEmpty()) {
            return resource.isMarkedForDeletion() ? awaitingFinalizers(resource) : READY;
        }
        Optional<Problem> stalled = problems.stream()
                .filter(problem -> problem.severity() == Problem.Severity.STALLED)
                .findFirst();
        return new ResourceHealth(
                stalled.isPresent() ? State.STALLED : State.RECONCILING,
                stalled.orElse(problems.getFirst()).reason(),
                notReady(resource, readConditions(resource), paused));
    }

    /**
     * Returns the state of a resource whose controller writes the conditions itself.
     *
     * @param last the outcome of its last reconciliation. A failure counts even if the conditions do not show it.
     */
    static ResourceHealth ofConditions(HasMetadata resource, ReconcileOutcome last) {
        Optional<ReportedReadiness> reported = readConditions(resource);
        Optional<ReportedReadiness> failing = reported.filter(readiness -> !readiness.ready());
        if (failing.isEmpty() && !last.isError()) {
            return resource.isMarkedForDeletion()
                    ? awaitingFinalizers(resource)
                    : reported.isPresent() ? READY : UNKNOWN;
        }
        boolean stalled = last == ReconcileOutcome.TERMINAL_ERROR
                || failing.filter(ReportedReadiness::stalled).isPresent();
        return new ResourceHealth(
                stalled ? State.STALLED : State.RECONCILING,
                failing.map(ReportedReadiness::reason).orElse("ReconcileFailed"),
                notReady(resource, failing, false));
    }

    private static ResourceHealth awaitingFinalizers(HasMetadata resource) {
        return new ResourceHealth(State.RECONCILING, "Finalizing", notReady(resource, Optional.empty(), false));
    }

    /** The conditions of a built-in kind are those of its own controller. */
    private static Optional<ReportedReadiness> readConditions(HasMetadata resource) {
        try {
            return resource instanceof CustomResource<?, ?> ? ReportedReadiness.of(resource) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the author's status class cannot be serialized
        }
    }

    private static NotReady notReady(HasMetadata resource, Optional<ReportedReadiness> reported, boolean paused) {
        ObjectMeta metadata = resource.getMetadata();
        return new NotReady(
                metadata.getCreationTimestamp() == null
                        ? Instant.EPOCH
                        : Instant.parse(metadata.getCreationTimestamp()),
                reported.map(ReportedReadiness::notReadySince).orElse(null),
                resource.isMarkedForDeletion() ? Instant.parse(metadata.getDeletionTimestamp()) : null,
                paused);
    }
}
