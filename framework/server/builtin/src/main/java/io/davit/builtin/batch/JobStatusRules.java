package io.davit.builtin.batch;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates updates of a Job's status. */
final class JobStatusRules {

    private JobStatusRules() {}

    static void validateStatusUpdate(Field job, Field old, FieldValidator fieldValidator) {
        Field status = job.get("status");
        Field oldStatus = old.get("status");
        for (String count : List.of("active", "succeeded", "failed", "ready", "terminating")) {
            fieldValidator.validateNonNegative(status.get(count));
        }
        validateUncountedPods(status.get("uncountedTerminatedPods"), fieldValidator);
        if (hasCompletionStateChanged(status, oldStatus)) {
            validateFinishedStatus(job, status, fieldValidator);
        }
        validateIndexes(job.get("spec"), status, oldStatus, fieldValidator);
        validateSuccessCriteriaMet(status, fieldValidator);
        validateTransitions(job, status, oldStatus, fieldValidator);
    }

    private static void validateUncountedPods(Field pods, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            for (Field uid : pods.get(list).items()) {
                if (uid.text().isEmpty()) {
                    fieldValidator.reportInvalidString(uid, "must not be empty");
                } else if (!seen.add(uid.text())) {
                    fieldValidator.errors().duplicate(uid.path(), uid.text());
                }
            }
        }
    }

    /** A Job that finished under an older version of Kubernetes may violate the current rules. It stays updatable in all other fields. */
    private static boolean hasCompletionStateChanged(Field status, Field oldStatus) {
        return Stream.of("Complete", "Failed", "FailureTarget", "SuccessCriteriaMet")
                        .anyMatch(type -> isConditionTrue(status, type) != isConditionTrue(oldStatus, type))
                || hasChangedField(
                        status, oldStatus, "active", "startTime", "completionTime", "uncountedTerminatedPods");
    }

    private static boolean hasChangedField(Field status, Field oldStatus, String... fields) {
        return Stream.of(fields).anyMatch(field -> !status.get(field).semanticallyEquals(oldStatus.get(field)));
    }

    private static void validateFinishedStatus(Field job, Field status, FieldValidator fieldValidator) {
        boolean complete = isConditionTrue(status, "Complete");
        boolean failed = isConditionTrue(status, "Failed");
        Field conditions = status.get("conditions");
        Field completion = status.get("completionTime");
        Field start = status.get("startTime");
        if (complete && failed) {
            reportInvalidConditions(conditions, "cannot set Complete=True and Failed=true conditions", fieldValidator);
        }
        if (complete && isConditionTrue(status, "FailureTarget")) {
            reportInvalidConditions(
                    conditions, "cannot set Complete=True and FailureTarget=true conditions", fieldValidator);
        }
        if (completion.isPresent() && !complete) {
            fieldValidator.invalid(completion, "cannot set completionTime when there is no Complete=True condition");
        }
        if (completion.isAbsent() && complete) {
            fieldValidator.required(completion, "completionTime is required for Complete jobs");
        }
        if (isCompletionBeforeStart(completion, start)) {
            fieldValidator.invalid(completion, "must be equal to or after `startTime`");
        }
        if (failed && !isConditionTrue(status, "FailureTarget")) {
            reportInvalidConditions(
                    conditions,
                    "cannot set Failed=True condition without the FailureTarget=true condition",
                    fieldValidator);
        }
        if (complete && !isConditionTrue(status, "SuccessCriteriaMet")) {
            reportInvalidConditions(
                    conditions,
                    "cannot set Complete=True condition without the SuccessCriteriaMet=true condition",
                    fieldValidator);
        }
        if (complete || failed) {
            validateFinishedPodsAndStartTime(job, status, fieldValidator);
        }
    }

    private static void validateFinishedPodsAndStartTime(Field job, Field status, FieldValidator fieldValidator) {
        if (status.get("active").longValue() > 0) {
            fieldValidator.invalid(status.get("active"), "active>0 is invalid for finished job");
        }
        boolean neverStarted = job.get("spec").get("completions").longValue() == 0
                && job.get("spec").get("completions").isPresent()
                && job.get("spec").get("suspend").isTrue();
        if (status.get("startTime").isAbsent() && !neverStarted) {
            fieldValidator.required(status.get("startTime"), "startTime is required for finished job");
        }
        Field uncounted = status.get("uncountedTerminatedPods");
        if (uncounted.get("failed").size() + uncounted.get("succeeded").size() > 0) {
            fieldValidator
                    .errors()
                    .invalid(
                            uncounted.path(),
                            GoStructFormat.format("UncountedTerminatedPods", uncounted.value()),
                            "uncountedTerminatedPods needs to be empty for finished job");
        }
    }

    private static void validateIndexes(Field spec, Field status, Field oldStatus, FieldValidator fieldValidator) {
        Field completed = status.get("completedIndexes");
        Field failed = status.get("failedIndexes");
        boolean hasCompletions = spec.get("completions").isPresent();
        long completions = spec.get("completions").longValue();
        IndexRanges completedRanges = IndexRanges.parse(completed.text(), completions);
        IndexRanges failedRanges = IndexRanges.parse(failed.text(), completions);
        boolean indexed = spec.get("completionMode").textEquals("Indexed");
        if (indexed
                && hasCompletions
                && !completedRanges.parseError().isEmpty()
                && !completed.semanticallyEquals(oldStatus.get("completedIndexes"))) {
            fieldValidator.invalid(completed, "error parsing completedIndexes: " + completedRanges.parseError());
        }
        boolean perIndex = spec.get("backoffLimitPerIndex").isPresent();
        if (hasCompletions
                && perIndex
                && failed.isPresent()
                && !failedRanges.parseError().isEmpty()
                && !failed.semanticallyEquals(oldStatus.get("failedIndexes"))) {
            fieldValidator.invalid(failed, "error parsing failedIndexes: " + failedRanges.parseError());
        }
        if (!completed.text().isEmpty() && !indexed) {
            fieldValidator.invalid(completed, "cannot set non-empty completedIndexes when non-indexed completion mode");
        }
        if (!perIndex && failed.isPresent()) {
            fieldValidator.invalid(failed, "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
        }
        if (hasCompletions && failed.isPresent() && completedRanges.firstCommonIndex(failedRanges) >= 0) {
            fieldValidator.invalid(
                    failed,
                    "failedIndexes and completedIndexes overlap at index: "
                            + completedRanges.firstCommonIndex(failedRanges));
        }
        boolean finished = isConditionTrue(status, "Complete") || isConditionTrue(status, "Failed");
        if (status.get("terminating").longValue() > 0
                && finished
                && (hasChangedField(status, oldStatus, "terminating")
                        || hasCompletionStateChanged(status, oldStatus))) {
            fieldValidator.invalid(status.get("terminating"), "terminating>0 is invalid for finished job");
        }
        Field ready = status.get("ready");
        if (ready.isPresent()
                && ready.longValue() > status.get("active").longValue()
                && hasChangedField(status, oldStatus, "ready", "active")) {
            fieldValidator.invalid(ready, "cannot set more ready pods than active");
        }
    }

    private static void validateSuccessCriteriaMet(Field status, FieldValidator fieldValidator) {
        Field conditions = status.get("conditions");
        if (!isConditionTrue(status, "SuccessCriteriaMet")) {
            return;
        }
        if (isConditionTrue(status, "Failed")) {
            reportInvalidConditions(
                    conditions, "cannot set SuccessCriteriaMet=True and Failed=true conditions", fieldValidator);
        }
        if (isConditionTrue(status, "FailureTarget")) {
            reportInvalidConditions(
                    conditions, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions", fieldValidator);
        }
    }

    private static void validateTransitions(Field job, Field status, Field oldStatus, FieldValidator fieldValidator) {
        Field conditions = status.get("conditions");
        for (String type : List.of("Failed", "Complete", "FailureTarget")) {
            if (isConditionTrue(oldStatus, type) && !isConditionTrue(status, type)) {
                reportInvalidConditions(
                        conditions, "cannot disable the terminal " + type + "=True condition", fieldValidator);
            }
        }
        Field spec = job.get("spec");
        // Scaling an Indexed Job down drops the indexes that are cut off.
        boolean elastic = spec.get("completionMode").textEquals("Indexed")
                && spec.get("completions").semanticallyEquals(spec.get("parallelism"));
        for (String counter : elastic ? List.of("failed") : List.of("failed", "succeeded")) {
            Field now = status.get(counter);
            if (now.longValue() < oldStatus.get(counter).longValue() || now.longValue() < 0) {
                fieldValidator
                        .errors()
                        .invalid(now.path(), now.longValue(), "cannot decrease the " + counter + " counter");
            }
        }
        Field completion = status.get("completionTime");
        if (completion.isPresent()
                && oldStatus.get("completionTime").isPresent()
                && !completion.semanticallyEquals(oldStatus.get("completionTime"))) {
            fieldValidator.invalid(completion, "field is immutable");
        }
        Field start = status.get("startTime");
        boolean resumed = isConditionTrue(oldStatus, "Suspended") && hasCondition(status, "Suspended", "False");
        if (oldStatus.get("startTime").isPresent()
                && !resumed
                && !start.semanticallyEquals(oldStatus.get("startTime"))
                && !job.get("spec").get("suspend").isTrue()) {
            fieldValidator.invalid(start, "field is immutable for unsuspended job once set");
        }
        if (isConditionTrue(oldStatus, "SuccessCriteriaMet") && !isConditionTrue(status, "SuccessCriteriaMet")) {
            reportInvalidConditions(conditions, "cannot disable the SuccessCriteriaMet=True condition", fieldValidator);
        }
        if (isConditionTrue(oldStatus, "Complete")
                && !isConditionTrue(oldStatus, "SuccessCriteriaMet")
                && isConditionTrue(status, "SuccessCriteriaMet")) {
            reportInvalidConditions(
                    conditions,
                    "cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions",
                    fieldValidator);
        }
    }

    private static void reportInvalidConditions(Field conditions, String detail, FieldValidator fieldValidator) {
        fieldValidator.errors().invalid(conditions.path(), detail);
    }

    private static boolean isConditionTrue(Field status, String type) {
        return hasCondition(status, type, "True");
    }

    private static boolean hasCondition(Field status, String type, String value) {
        return status.get("conditions").items().stream()
                .anyMatch(condition -> condition.get("type").textEquals(type)
                        && condition.get("status").textEquals(value));
    }

    private static boolean isCompletionBeforeStart(Field completion, Field start) {
        if (completion.isAbsent() || start.isAbsent()) {
            return false;
        }
        try {
            return Instant.parse(completion.text()).isBefore(Instant.parse(start.text()));
        } catch (DateTimeParseException noTime) {
            return false;
        }
    }
}
