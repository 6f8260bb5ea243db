package io.davit.operator.runtime.reconcile.task;

import io.davit.operator.plan.Step;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * The stored form of a {@link TaskRecord}. The condition {@code <Name>Succeeded} is {@code Unknown} until the task
 * finishes. {@code <Name>AttemptFailed} counts the failed attempts in a reason such as {@code Error:2}, because a CRD may
 * have no other field for it, and both must be written atomically. Likewise, {@code <Name>Requested} identifies the run of a
 * task with {@code on}, and {@code <Name>ExternalState} its {@link TaskSubject}.
 */
public final class TaskCondition {
    static final String RUNNING_REASON = "Running";
    static final String PENDING_REASON = "Pending";

    public static final String OUTCOME_SUFFIX = "Succeeded";

    private static final int MAX_MESSAGE_LENGTH = 2000;
    private static final Pattern ATTEMPTS_REASON =
            Pattern.compile("(?:Error|(?<crash>OperatorRestarted)):(?<count>\\d{1,9})");

    /** Marks an outcome as the runtime's. In the conditions of release 24e07d52, it is also the only count. */
    private static final Pattern RELEASED_PREFIX =
            Pattern.compile("^\\[failed attempts: (?<count>\\d{1,9})] (?=(?<crash>the operator stopped )?)");

    private static final Pattern RUN_REASON = Pattern.compile("Run:(?<number>\\d{1,9}):(?<request>\\w+)");

    private TaskCondition() {}

    public static Stream<String> conditionTypes(Step task) {
        return conditionTypes(task.stateKey()).stream();
    }

    /** Returns the types for a task's stored name, starting with that of its outcome. */
    public static List<String> conditionTypes(String name) {
        String prefix = StringUtils.capitalize(name);
        return List.of(
                prefix + OUTCOME_SUFFIX, prefix + "AttemptFailed", prefix + "Requested", prefix + "ExternalState");
    }

    /** Returns the name of the task whose outcome this condition could be. */
    public static Optional<String> taskNameOf(Condition condition) {
        String type = String.valueOf(condition.getType());
        return type.endsWith(OUTCOME_SUFFIX) && !type.equals(OUTCOME_SUFFIX)
                ? Optional.of(StringUtils.uncapitalize(type.substring(0, type.length() - OUTCOME_SUFFIX.length())))
                : Optional.empty();
    }

    /** Returns whether an outcome has a form that only the runtime writes. Released conditions have no other marker. */
    static boolean hasRuntimeFormat(Condition outcome) {
        String message = Objects.requireNonNullElse(outcome.getMessage(), "");
        return RELEASED_PREFIX.matcher(message).lookingAt()
                || switch (String.valueOf(outcome.getReason())) {
                    case "Succeeded" -> message.equals(TaskRecord.COMPLETED_MESSAGE);
                    case RUNNING_REASON, PENDING_REASON -> message.isEmpty() && "Unknown".equals(outcome.getStatus());
                    default -> false;
                };
    }

    private static String runType(Step task) {
        return conditionTypes(task.stateKey()).get(2);
    }

    static String conditionType(Step task) {
        return conditionTypes(task.stateKey()).get(0);
    }

    private static String attemptsType(Step task) {
        return conditionTypes(task.stateKey()).get(1);
    }

    static Optional<TaskRecord> read(Step task, List<Condition> conditions) {
        return find(conditionType(task), conditions).map(outcome -> {
            String message = Objects.requireNonNullElse(outcome.getMessage(), "");
            Matcher attempts = find(attemptsType(task), conditions)
                    .map(each -> ATTEMPTS_REASON.matcher(String.valueOf(each.getReason())))
                    .orElseGet(() -> RELEASED_PREFIX.matcher(message));
            boolean counted = attempts.lookingAt();
            TaskRecord.State state = stateOf(outcome);
            return new TaskRecord(
                    state,
                    counted ? Integer.parseInt(attempts.group("count")) : 0,
                    counted && attempts.group("crash") != null,
                    Instant.parse(outcome.getLastTransitionTime()),
                    state == TaskRecord.State.FAILED ? outcome.getReason() : "",
                    RELEASED_PREFIX.matcher(message).replaceFirst(""),
                    readRun(task, conditions));
        });
    }

    static Optional<TaskSubject> readSubject(Step task, List<Condition> conditions) {
        return conditions.stream()
                .filter(each -> subjectType(task).equals(each.getType()))
                .findFirst()
                .flatMap(each -> TaskSubject.parse(String.valueOf(each.getReason())));
    }

    static Condition write(Step task, TaskSubject subject) {
        return condition(
                subjectType(task),
                "True",
                subject.toReason(),
                "The task runs again if its external resources are replaced");
    }

    private static String subjectType(Step task) {
        return conditionTypes(task.stateKey()).get(3);
    }

    private static TaskRecord.Run readRun(Step task, List<Condition> conditions) {
        return find(runType(task), conditions)
                .map(each -> RUN_REASON.matcher(String.valueOf(each.getReason())))
                .filter(Matcher::matches)
                .map(run -> new TaskRecord.Run(Integer.parseInt(run.group("number")), run.group("request")))
                .orElse(TaskRecord.Run.ONLY);
    }

    private static TaskRecord.State stateOf(Condition outcome) {
        return switch (String.valueOf(outcome.getStatus())) {
            case "True" -> TaskRecord.State.SUCCEEDED;
            case "Unknown" ->
                RUNNING_REASON.equals(outcome.getReason()) ? TaskRecord.State.RUNNING : TaskRecord.State.PENDING;
            default -> TaskRecord.State.FAILED;
        };
    }

    /** A failure always has a count, which tells it from a reported condition. An earlier count in {@code stored} is reset. */
    static List<Condition> write(Step task, TaskRecord record, List<Condition> stored) {
        int count = record.failedAttempts();
        String message = (count == 0 ? "" : "[failed attempts: " + count + "] ")
                + record.message().substring(0, Math.min(record.message().length(), MAX_MESSAGE_LENGTH));
        String type = conditionType(task);
        Condition outcome = switch (record.state()) {
            case PENDING -> condition(type, "Unknown", PENDING_REASON, message);
            case RUNNING -> condition(type, "Unknown", RUNNING_REASON, message);
            case SUCCEEDED -> condition(type, "True", "Succeeded", message);
            case FAILED -> condition(type, "False", record.reason(), message);
        };
        List<Condition> conditions = new ArrayList<>(List.of(outcome));
        TaskRecord.Run run = record.run();
        if (!run.equals(TaskRecord.Run.ONLY)) {
            conditions.add(condition(
                    runType(task),
                    "True",
                    "Run:" + run.number() + ":" + run.request(),
                    "Run %d was requested by %s"
                            .formatted(run.number(), task.taskAnnotation().on())));
        }
        if (count > 0
                || record.state() == TaskRecord.State.FAILED
                || find(attemptsType(task), stored).isPresent()) {
            conditions.add(condition(
                    attemptsType(task),
                    count == 0 ? "False" : "True",
                    (record.crashed() ? "OperatorRestarted:" : "Error:") + count,
                    "%d of %d attempts failed"
                            .formatted(count, task.taskAnnotation().attempts())));
        }
        return conditions;
    }

    /** Returns the conditions of a finished task with another outcome. They keep the run and its subject. */
    static List<Condition> asFailure(String name, List<Condition> finished, String reason, String message) {
        List<String> types = conditionTypes(name);
        return Stream.concat(
                        Stream.of(
                                condition(types.get(0), "False", reason, message),
                                condition(types.get(1), "False", "Error:0", "No attempt has failed")),
                        finished.stream().filter(each -> types.indexOf(each.getType()) >= 2))
                .toList();
    }

    private static Optional<Condition> find(String type, List<Condition> conditions) {
        return conditions.stream()
                .filter(each -> type.equals(each.getType()) && each.getLastTransitionTime() != null)
                .findFirst();
    }

    private static Condition condition(String type, String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .build();
    }
}
