package io.davit.operator.runtime.reconcile;

import io.davit.operator.Now;
import io.davit.operator.Progress;
import io.davit.operator.Stalled;
import io.davit.operator.Waiting;
import io.davit.operator.cache.Key;
import io.davit.operator.plan.Input;
import io.davit.operator.plan.Role;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.explain.Explanation.Action;
import io.davit.operator.runtime.leaderelection.NotLeadingException;
import io.davit.operator.runtime.status.Problem;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import io.micrometer.observation.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when an {@code @External} or {@code @Cleanup} method is called for one resource, and remembers the outcome of
 * its last call. Its calls never overlap.
 */
final class ExternalMethod {
    /** How long a reconciliation waits for a call before it frees its worker. */
    private static final Duration MAX_BLOCKING_WAIT = Duration.ofSeconds(3);

    /** The same for a call that is expected to be slow. */
    private static final Duration SLOW_CALL_BLOCKING_WAIT = Duration.ofMillis(100);

    private static final String TIMEOUT_REASON = "Timeout";

    /**
     * What a call depends on.
     *
     * @param leadershipTerm see {@link BackgroundWork#leadershipTerm}
     */
    private record Inputs(long digest, @Nullable Long generation, int leadershipTerm) {}

    /** @param now the call's own instance, because that class is not thread-safe */
    private record Attempt(Call call, Inputs inputs, Now now) {}

    private final OperatorContext<?> operator;
    private final Key key;
    private final Step step;
    private final ExternalResult result;
    private @Nullable Attempt runningAttempt;

    /** The inputs of the last call that ended; null if its outcome is unknown. */
    private @Nullable Inputs lastInputs;

    private @Nullable CallFailure lastFailure;
    private Instant nextResyncAt = Instant.MIN;
    private boolean callRequested;
    private boolean runningAttemptOutdated;

    ExternalMethod(OperatorContext<?> operator, Key key, Step step, ExternalResult result) {
        this.operator = operator;
        this.key = key;
        this.step = step;
        this.result = result;
    }

    /**
     * Returns the result for these arguments, and calls the method if that is due.
     *
     * @throws ArgumentResolver.UnresolvedArgumentException if the call failed or is in progress
     */
    Object callIfDue(Object[] arguments, Now now, Problems problems, List<Action> actions)
            throws ArgumentResolver.UnresolvedArgumentException {
        Long generation = arguments[0] instanceof CustomResource<?, ?> custom
                ? custom.getMetadata().getGeneration()
                : null;
        Inputs inputs = new Inputs(
                ArgumentDigest.compute(operator.api(), step, arguments),
                generation,
                operator.backgroundWork().leadershipTerm());
        boolean finished = collectFinishedCall(now, problems, actions);
        if (finished && lastFailure == null && step.runsInBackground()) {
            // The result is passed on once even if it is outdated, so that frequent changes cannot starve its readers.
            if (!inputs.equals(lastInputs)) {
                now.reached(now.instant().plus(SLOW_CALL_BLOCKING_WAIT));
                if (step.externalAnnotation().awaited()) {
                    problems.add(inProgressProblem(step));
                }
            }
        } else if (runningAttempt == null && isCallDue(inputs, now)) {
            startCall(arguments, inputs);
            collectFinishedCall(now, problems, actions);
        }
        if (runningAttempt != null) {
            return resultWhileRunning(runningAttempt, inputs, now);
        }
        if (lastInputs == null) {
            throw new NotLeadingException();
        }
        if (lastFailure != null) {
            lastFailure.isRetryDue(now);
            throw new ArgumentResolver.UnresolvedArgumentException(lastFailure.problem());
        }
        if (step.role() == Role.EXTERNAL && now.reached(nextResyncAt)) {
            now.reached(now.instant().plus(step.resyncInterval()));
        }
        return result.returnedValue();
    }

    static Problem inProgressProblem(Step step) {
        return new Problem(step.name(), Severity.WAITING, "Progressing", "in progress");
    }

    /** Makes the method due, unless it is running in the background. */
    void trigger() {
        callRequested = runningAttempt == null || !step.runsInBackground();
    }

    /** Returns the last report of a running call, or else the last result. */
    Optional<Object> latestResult() {
        return Optional.ofNullable(runningAttempt)
                .flatMap(attempt -> attempt.call().latestValue())
                .or(result::lastResult);
    }

    ExternalResult result() {
        return result;
    }

    /** Returns whether this replica's first call is running with the current arguments, and has reported nothing yet. */
    boolean isFirstCallRunning() {
        return runningAttempt != null
                && lastInputs == null
                && !runningAttemptOutdated
                && !runningAttempt.call().runsIndefinitely()
                && runningAttempt.call().latestValue().isEmpty();
    }

    private boolean isCallDue(Inputs inputs, Now now) {
        if (callRequested || !inputs.equals(lastInputs)) {
            return true;
        }
        return lastFailure != null && lastFailure.retryAt() != null
                ? lastFailure.isRetryDue(now)
                : !now.instant().isBefore(nextResyncAt);
    }

    private void startCall(Object[] arguments, Inputs inputs) throws ArgumentResolver.UnresolvedArgumentException {
        if (operator.backgroundWork().isRunning(key, step)) {
            throw new ArgumentResolver.UnresolvedArgumentException(inProgressProblem(step));
        }
        result.persistCallStart((HasMetadata) arguments[0]);
        Now time = Now.at(operator.clock().now());
        Object[] complete =
                ArgumentResolver.replaceArgument(step, result.injectArguments(arguments), Input.Time.class, time);
        Observation parent = operator.observationRegistry().getCurrentObservation();
        Call call = operator.backgroundWork().startCall(key, step, time.instant(), self -> {
            Progress<Object> progress = self::reportProgress;
            Object value = Observation.tryScopedChecked(
                    parent,
                    () -> operator.invoker()
                            .callForValue(
                                    step,
                                    ArgumentResolver.replaceArgument(step, complete, Input.Progress.class, progress)));
            // An interrupted background method returns early, whereas any other late result identifies what was
            // created.
            if (!self.isInterrupted() || !step.runsInBackground()) {
                Thread.interrupted();
                result.recordResult(value);
            }
            return value;
        });
        runningAttempt = new Attempt(call, inputs, time);
        callRequested = false;
        boolean slow = step.runsInBackground()
                || (lastFailure != null && lastFailure.problem().reason().equals(TIMEOUT_REASON));
        call.awaitOrContinueInBackground(slow ? SLOW_CALL_BLOCKING_WAIT : MAX_BLOCKING_WAIT);
    }

    /** Takes over the outcome of a call that has ended, and returns whether there was one. */
    private boolean collectFinishedCall(Now now, Problems problems, List<Action> actions) {
        Attempt attempt = runningAttempt;
        if (attempt == null || !attempt.call().isFinished()) {
            return false;
        }
        runningAttempt = null;
        Call call = attempt.call();
        if (call.isInterrupted() && !call.hasTimedOut()) {
            lastInputs = null;
            return false;
        }
        lastInputs = attempt.inputs();
        attempt.now().next().ifPresent(now::reached);
        Exception thrown = call.hasTimedOut() ? timeoutException() : call.failure();
        lastFailure = thrown == null ? null : CallFailure.of(operator, key, step, thrown, lastFailure);
        result.setArgumentsRejected(thrown instanceof Stalled || thrown instanceof IllegalArgumentException);
        if (step.role() == Role.EXTERNAL) {
            nextResyncAt =
                    (call.runsIndefinitely() ? attempt.now() : now).instant().plus(step.resyncInterval());
        } else {
            nextResyncAt = lastFailure == null ? Instant.MAX : now.instant().plus(SLOW_CALL_BLOCKING_WAIT);
        }
        if (lastFailure == null) {
            actions.add(new Action(step.name(), "called", operator.invoker().qualifiedName(step), List.of()));
        } else if (lastFailure.retryAt() != null) {
            problems.incrementCallRetryCount();
        }
        return true;
    }

    private Object resultWhileRunning(Attempt attempt, Inputs inputs, Now now)
            throws ArgumentResolver.UnresolvedArgumentException {
        Call call = attempt.call();
        runningAttemptOutdated = !inputs.equals(attempt.inputs());
        call.enforceTimeout(now);
        if (call.hasTimedOut()) {
            throw timeoutException();
        }
        if (call.runsIndefinitely()) {
            if (!Objects.equals(inputs.generation(), attempt.inputs().generation())) {
                call.interrupt();
            }
            Optional<Object> reported = call.latestValue();
            if (reported.isPresent()) {
                return reported.get();
            }
        }
        if (inputs.equals(lastInputs) && !runningAttemptOutdated) {
            if (lastFailure == null) {
                return result.returnedValue();
            }
            if (!step.runsInBackground() || !step.externalAnnotation().awaited()) {
                throw new ArgumentResolver.UnresolvedArgumentException(lastFailure.problem());
            }
        }
        throw new ArgumentResolver.UnresolvedArgumentException(inProgressProblem(step));
    }

    private Waiting timeoutException() {
        return new Waiting(
                TIMEOUT_REASON,
                "the call did not finish within %d seconds"
                        .formatted(step.timeout().orElseThrow().toSeconds()));
    }
}
