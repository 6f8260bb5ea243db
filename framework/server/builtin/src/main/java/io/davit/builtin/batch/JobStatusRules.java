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

    static void check(Field job, Field old, FieldValidator fieldValidator) {
        Field status = job.get("status");
        Field before = old.get("status");
        for (String count : List.of("active", "succeeded", "failed", "ready", "terminating")) {
            fieldValidator.validateNonNegative(status.get(count));
        }
        validateUncountedPods(status.get("uncountedTerminatedPods"), fieldValidator);
        if (changesOutcome(status, before)) {
            validateFinished(job, status, fieldValidator);
        }
        validateIndexes(job.get("spec"), status, before, fieldValidator);
        validateCriteria(status, fieldValidator);
        validateChanges(job, status, before, fieldValidator);
    }

    private static void validateUncountedPods(Field pods, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            for (Field uid : pods.get(list).items()) {
                if (uid.text().isEmpty()) {
                    fieldValidator.invalidString(uid, "must not be empty");
                } else if (!seen.add(uid.text())) {
                    fieldValidator.errors().duplicate(uid.path(), uid.text());
                }
            }
        }
    }

    /** A Job that finished under an older version of Kubernetes may violate the current rules. It stays updatable in all other fields. */
    private static boolean changesOutcome(Field status, Field before) {
        return Stream.of("Complete", "Failed", "FailureTarget", "SuccessCriteriaMet")
                        .anyMatch(type -> isTrue(status, type) != isTrue(before, type))
                || differs(status, before, "active", "startTime", "completionTime", "uncountedTerminatedPods");
    }

    private static boolean differs(Field status, Field before, String... fields) {
        return Stream.of(fields).anyMatch(field -> !status.get(field).semanticallyEquals(before.get(field)));
    }

    private static void validateFinished(Field job, Field status, FieldValidator fieldValidator) {
        boolean complete = isTrue(status, "Complete");
        boolean failed = isTrue(status, "Failed");
        Field conditions = status.get("conditions");
        Field completion = status.get("completionTime");
        Field start = status.get("startTime");
        if (complete && failed) {
            validateCondition(conditions, "cannot set Complete=True and Failed=true conditions", fieldValidator);
        }
        if (complete && isTrue(status, "FailureTarget")) {
            validateCondition(conditions, "cannot set Complete=True and FailureTarget=true conditions", fieldValidator);
        }
        if (completion.isPresent() && !complete) {
            fieldValidator.invalid(completion, "cannot set completionTime when there is no Complete=True condition");
        }
        if (completion.isAbsent() && complete) {
            fieldValidator.required(completion, "completionTime is required for Complete jobs");
        }
        if (isBefore(completion, start)) {
            fieldValidator.invalid(completion, "must be equal to or after `startTime`");
        }
        if (failed && !isTrue(status, "FailureTarget")) {
            validateCondition(
                    conditions,
                    "cannot set Failed=True condition without the FailureTarget=true condition",
                    fieldValidator);
        }
        if (complete && !isTrue(status, "SuccessCriteriaMet")) {
            validateCondition(
                    conditions,
                    "cannot set Complete=True condition without the SuccessCriteriaMet=true condition",
                    fieldValidator);
        }
        if (complete || failed) {
            validateNoPodsRemain(job, status, fieldValidator);
        }
    }

    private static void validateNoPodsRemain(Field job, Field status, FieldValidator fieldValidator) {
        if (status.get("active").number() > 0) {
            fieldValidator.invalid(status.get("active"), "active>0 is invalid for finished job");
        }
        boolean neverStarted = job.get("spec").get("completions").number() == 0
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

    private static void validateIndexes(Field spec, Field status, Field before, FieldValidator fieldValidator) {
        Field completed = status.get("completedIndexes");
        Field failed = status.get("failedIndexes");
        boolean hasCompletions = spec.get("completions").isPresent();
        long completions = spec.get("completions").number();
        IndexRanges done = IndexRanges.parse(completed.text(), completions);
        IndexRanges lost = IndexRanges.parse(failed.text(), completions);
        boolean indexed = spec.get("completionMode").hasValue("Indexed");
        if (indexed
                && hasCompletions
                && !done.problem().isEmpty()
                && !completed.semanticallyEquals(before.get("completedIndexes"))) {
            fieldValidator.invalid(completed, "error parsing completedIndexes: " + done.problem());
        }
        boolean perIndex = spec.get("backoffLimitPerIndex").isPresent();
        if (hasCompletions
                && perIndex
                && failed.isPresent()
                && !lost.problem().isEmpty()
                && !failed.semanticallyEquals(before.get("failedIndexes"))) {
            fieldValidator.invalid(failed, "error parsing failedIndexes: " + lost.problem());
        }
        if (!completed.text().isEmpty() && !indexed) {
            fieldValidator.invalid(completed, "cannot set non-empty completedIndexes when non-indexed completion mode");
        }
        if (!perIndex && failed.isPresent()) {
            fieldValidator.invalid(failed, "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
        }
        if (hasCompletions && failed.isPresent() && done.firstCommonIndex(lost) >= 0) {
            fieldValidator.invalid(
                    failed, "failedIndexes and completedIndexes overlap at index: " + done.firstCommonIndex(lost));
        }
        boolean finished = isTrue(status, "Complete") || isTrue(status, "Failed");
        if (status.get("terminating").number() > 0
                && finished
                && (differs(status, before, "terminating") || changesOutcome(status, before))) {
            fieldValidator.invalid(status.get("terminating"), "terminating>0 is invalid for finished job");
        }
        Field ready = status.get("ready");
        if (ready.isPresent()
                && ready.number() > status.get("active").number()
                && differs(status, before, "ready", "active")) {
            fieldValidator.invalid(ready, "cannot set more ready pods than active");
        }
    }

    private static void validateCriteria(Field status, FieldValidator fieldValidator) {
        Field conditions = status.get("conditions");
        if (!isTrue(status, "SuccessCriteriaMet")) {
            return;
        }
        if (isTrue(status, "Failed")) {
            validateCondition(
                    conditions, "cannot set SuccessCriteriaMet=True and Failed=true conditions", fieldValidator);
        }
        if (isTrue(status, "FailureTarget")) {
            validateCondition(
                    conditions, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions", fieldValidator);
        }
    }

    private static void validateChanges(Field job, Field status, Field before, FieldValidator fieldValidator) {
        Field conditions = status.get("conditions");
        for (String type : List.of("Failed", "Complete", "FailureTarget")) {
            if (isTrue(before, type) && !isTrue(status, type)) {
                validateCondition(
                        conditions, "cannot disable the terminal " + type + "=True condition", fieldValidator);
            }
        }
        Field spec = job.get("spec");
        // Scaling an Indexed Job down drops the indexes that are cut off.
        boolean elastic = spec.get("completionMode").hasValue("Indexed")
                && spec.get("completions").semanticallyEquals(spec.get("parallelism"));
        for (String counter : elastic ? List.of("failed") : List.of("failed", "succeeded")) {
            Field now = status.get(counter);
            if (now.number() < before.get(counter).number() || now.number() < 0) {
                fieldValidator
                        .errors()
                        .invalid(now.path(), now.number(), "cannot decrease the " + counter + " counter");
            }
        }
        Field completion = status.get("completionTime");
        if (completion.isPresent()
                && before.get("completionTime").isPresent()
                && !completion.semanticallyEquals(before.get("completionTime"))) {
            fieldValidator.invalid(completion, "field is immutable");
        }
        Field start = status.get("startTime");
        boolean resumed = isTrue(before, "Suspended") && hasCondition(status, "Suspended", "False");
        if (before.get("startTime").isPresent()
                && !resumed
                && !start.semanticallyEquals(before.get("startTime"))
                && !job.get("spec").get("suspend").isTrue()) {
            fieldValidator.invalid(start, "field is immutable for unsuspended job once set");
        }
        if (isTrue(before, "SuccessCriteriaMet") && !isTrue(status, "SuccessCriteriaMet")) {
            validateCondition(conditions, "cannot disable the SuccessCriteriaMet=True condition", fieldValidator);
        }
        if (isTrue(before, "Complete")
                && !isTrue(before, "SuccessCriteriaMet")
                && isTrue(status, "SuccessCriteriaMet")) {
            validateCondition(
                    conditions,
                    "cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions",
                    fieldValidator);
        }
    }

    private static void validateCondition(Field conditions, String detail, FieldValidator fieldValidator) {
        fieldValidator.errors().invalid(conditions.path(), detail);
    }

    private static boolean isTrue(Field status, String type) {
        return hasCondition(status, type, "True");
    }

    private static boolean hasCondition(Field status, String type, String value) {
        return status.get("conditions").items().stream()
                .anyMatch(condition -> condition.get("type").hasValue(type)
                        && condition.get("status").hasValue(value));
    }

    private static boolean isBefore(Field completion, Field start) {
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
