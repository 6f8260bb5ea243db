package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Causes;
import io.davit.operator.runtime.api.Kind;
import io.davit.operator.runtime.apply.InvalidResultException;
import io.davit.operator.runtime.apply.StaleObjectException;
import io.davit.operator.runtime.apply.WriteLoopException;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An exception from a method or from applying its result, as a value. Decisions use the type; the problem is only rendered. */
public record Failure(
        Type type, Problem problem, Requeue retry, @Nullable StaleObjectException conflict) {
    private static final Logger LOG = LoggerFactory.getLogger(Failure.class);

    /** How the method failed. */
    public enum Type {
        WAITING,
        STALLED,
        TIMEOUT,
        ILLEGAL_ARGUMENT,
        ERROR
    }

    public Failure(Type type, Problem problem, Requeue retry) {
        this(type, problem, retry, null);
    }

    /**
     * Classifies an exception, and logs it if it is unexpected.
     *
     * @throws NotLeadingException if that is the exception, because it ends the reconciliation
     */
    public static Failure of(HasMetadata resource, String method, Exception thrown) {
        return switch (thrown) {
            case NotLeadingException notLeading -> throw notLeading;
            case Waiting waiting ->
                new Failure(
                        Type.WAITING,
                        new Problem(method, Severity.WAITING, waiting.reason(), messageOf(waiting)),
                        waiting.retryAfter().map(Requeue::after).orElse(Requeue.WITH_BACKOFF));
            case Stalled stalled ->
                new Failure(
                        Type.STALLED,
                        new Problem(method, Severity.STALLED, stalled.reason(), messageOf(stalled)),
                        Requeue.NEVER);
            case WriteLoopException loop ->
                new Failure(
                        Type.ERROR,
                        new Problem(method, Severity.FAILED, "WriteLoop", messageOf(loop)),
                        Requeue.after(loop.delay()));
            case StaleObjectException stale ->
                new Failure(
                        Type.ERROR,
                        new Problem(method, Severity.FAILED, "Conflict", messageOf(stale) + ", on every attempt"),
                        Requeue.WITH_BACKOFF,
                        stale);
            case InvalidResultException invalid -> retryable(Type.ERROR, method, "InvalidResult", messageOf(invalid));
            case KubernetesClientException rejection -> rejected(method, rejection);
            default -> unexpected(resource, method, thrown);
        };
    }

    public static Failure timeout(Step step) {
        String message = "the call did not finish within %d seconds"
                .formatted(step.timeout().orElseThrow().toSeconds());
        return new Failure(
                Type.TIMEOUT, new Problem(step.name(), Severity.WAITING, "Timeout", message), Requeue.WITH_BACKOFF);
    }

    public Report report() {
        return new Report(List.of(), List.of(problem), List.of(), retry, 0, conflict);
    }

    public StepOutcome outcome() {
        return new StepOutcome(new StepResult.Unavailable(problem), report());
    }

    private static Failure rejected(String method, KubernetesClientException rejection) {
        // fabric8's own message dumps the whole Status.
        Optional<Status> status = Optional.ofNullable(rejection.getStatus());
        return retryable(
                Type.ERROR,
                method,
                status.map(Status::getReason)
                        .filter(reason -> !reason.isEmpty())
                        .orElse("ApiError"),
                status.map(Status::getMessage).orElseGet(() -> Causes.describe(rejection)));
    }

    private static Failure unexpected(HasMetadata resource, String method, Exception thrown) {
        Throwable cause = thrown instanceof MethodError && thrown.getCause() != null ? thrown.getCause() : thrown;
        CredentialRedactor.logRedactedWarning(LOG, Kind.describe(resource) + ": " + method + " failed", cause);
        return retryable(
                thrown instanceof IllegalArgumentException ? Type.ILLEGAL_ARGUMENT : Type.ERROR,
                method,
                "Failed",
                Causes.describeWithType(cause));
    }

    private static Failure retryable(Type type, String method, String reason, String message) {
        return new Failure(type, new Problem(method, Severity.FAILED, reason, message), Requeue.WITH_BACKOFF);
    }

    private static String messageOf(Throwable thrown) {
        return thrown.getMessage() == null ? Causes.describe(thrown) : thrown.getMessage();
    }
}
