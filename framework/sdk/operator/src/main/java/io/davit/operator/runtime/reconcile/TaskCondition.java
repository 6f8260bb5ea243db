package io.davit.operator.runtime.reconcile;

import io.davit.operator.TaskState;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.event.CredentialRedactor;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The durable record of a task: the condition {@code <Name>Succeeded}, which is {@code Unknown} until the task finishes.
 *
 * @param transitionTime when the first attempt started or, once the task has finished, when it did
 * @param message the cause of the last failure
 */
record TaskCondition(String status, String reason, String message, int failedAttempts, Instant transitionTime) {
    /** The reason while an attempt runs. A replica that finds it knows that its predecessor crashed. */
    static final String RUNNING_REASON = "Running";

    static final String PENDING_REASON = "Pending";

    private static final String UNKNOWN_STATUS = "Unknown";
    private static final int MAX_MESSAGE_LENGTH = 2000;
    private static final Pattern FAILED_ATTEMPTS_PATTERN =
            Pattern.compile("\\[failed attempts: (\\d{1,9})] (.*)", Pattern.DOTALL);

    static String conditionType(Step task) {
        return Character.toUpperCase(task.stateKey().charAt(0))
                + task.stateKey().substring(1) + "Succeeded";
    }

    static TaskCondition initial(Instant now) {
        return new TaskCondition(UNKNOWN_STATUS, PENDING_REASON, "", 0, now.truncatedTo(ChronoUnit.SECONDS));
    }

    static Optional<TaskCondition> find(Step task, List<Condition> conditions) {
        return conditions.stream()
                .filter(each -> conditionType(task).equals(each.getType()) && each.getLastTransitionTime() != null)
                .findFirst()
                .map(each -> {
                    String message = Objects.requireNonNullElse(each.getMessage(), "");
                    Matcher counted = FAILED_ATTEMPTS_PATTERN.matcher(message);
                    boolean hasCount = counted.matches();
                    return new TaskCondition(
                            each.getStatus(),
                            each.getReason(),
                            hasCount ? counted.group(2) : message,
                            hasCount ? Integer.parseInt(counted.group(1)) : 0,
                            Instant.parse(each.getLastTransitionTime()));
                });
    }

    Condition toCondition(Step task) {
        String text = message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH));
        return new ConditionBuilder()
                .withType(conditionType(task))
                .withStatus(status)
                .withReason(reason)
                .withMessage(failedAttempts == 0 ? text : "[failed attempts: " + failedAttempts + "] " + text)
                .build();
    }

    boolean isFinished() {
        return !UNKNOWN_STATUS.equals(status);
    }

    boolean isRunning() {
        return !isFinished() && RUNNING_REASON.equals(reason);
    }

    boolean hasSucceeded() {
        return "True".equals(status);
    }

    Optional<TaskState.Failure> failure() {
        return isFinished() && !hasSucceeded()
                ? Optional.of(new TaskState.Failure(transitionTime, reason, message))
                : Optional.empty();
    }

    TaskCondition withRunning(boolean running) {
        return new TaskCondition(
                UNKNOWN_STATUS, running ? RUNNING_REASON : PENDING_REASON, message, failedAttempts, transitionTime);
    }

    TaskCondition withFailedAttempt(String cause) {
        return new TaskCondition(UNKNOWN_STATUS, PENDING_REASON, cause, failedAttempts + 1, transitionTime);
    }

    TaskCondition asSucceeded(Instant now) {
        return new TaskCondition(
                "True", "Succeeded", "The task has completed", failedAttempts, now.truncatedTo(ChronoUnit.SECONDS));
    }

    TaskCondition asFailed(String reason, String cause, Instant now) {
        return new TaskCondition(
                "False", reason, CredentialRedactor.redact(cause), failedAttempts, now.truncatedTo(ChronoUnit.SECONDS));
    }
}
