package io.davit.operator.runtime.status;

import io.davit.operator.runtime.event.CredentialRedactor;
import io.davit.operator.runtime.status.Problem.Severity;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a resource: {@code Ready} always; {@code Reconciling} and {@code Stalled} only while they are true, as kstatus reads them;
 * and those that the operator reports.
 */
final class ResourceConditions {

    static final String READY_TYPE = "Ready";
    static final String RECONCILING_TYPE = "Reconciling";
    static final String STALLED_TYPE = "Stalled";

    private static final String READY_MESSAGE = "All objects exist and are ready";
    private static final int MAX_MESSAGE_LENGTH = 2000;
    private static final int MAX_PROBLEMS_IN_MESSAGE = 5;

    private static final int MAX_REPORTED_MESSAGE_LENGTH = 32_000;
    private static final int MAX_REASON_LENGTH = 1024;
    private static final Pattern VALID_REASON_PATTERN = Pattern.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?");
    private static final Pattern REASON_WORD_PATTERN = Pattern.compile("[A-Za-z0-9]+");

    private ResourceConditions() {}

    /** Returns the reason if {@code metav1.Condition} allows it, and otherwise converts it to CamelCase. */
    static String normalizeReason(@Nullable String raw) {
        String reason = Objects.requireNonNullElse(raw, "");
        if (reason.length() <= MAX_REASON_LENGTH
                && VALID_REASON_PATTERN.matcher(reason).matches()) {
            return reason;
        }
        String words = REASON_WORD_PATTERN
                .matcher(reason)
                .results()
                .map(word -> Character.toUpperCase(word.group().charAt(0))
                        + word.group().substring(1))
                .collect(Collectors.joining());
        String name = words.isEmpty() ? "Unspecified" : Character.isDigit(words.charAt(0)) ? "Code" + words : words;
        return name.substring(0, Math.min(name.length(), MAX_REASON_LENGTH));
    }

    /**
     * Returns the reported conditions in a form that the API server accepts.
     *
     * @param onRejected receives a message for each condition that must be omitted
     */
    static List<Condition> sanitize(List<Condition> reported, Consumer<String> onRejected) {
        Set<String> types = new HashSet<>(Set.of(READY_TYPE, RECONCILING_TYPE, STALLED_TYPE));
        List<Condition> repaired = new ArrayList<>();
        for (Condition each : reported) {
            if (each.getType() == null || each.getType().isEmpty()) {
                onRejected.accept("a reported condition has no type");
            } else if (!types.add(each.getType())) {
                onRejected.accept(
                        "there is already a condition of type %s; report another type".formatted(each.getType()));
            } else {
                repaired.add(new ConditionBuilder(each)
                        .withStatus(Stream.of("True", "False")
                                .filter(status -> status.equalsIgnoreCase(each.getStatus()))
                                .findFirst()
                                .orElse("Unknown"))
                        .withReason(normalizeReason(each.getReason()))
                        .withMessage(sanitizeMessage(Objects.requireNonNullElse(each.getMessage(), "")))
                        .build());
            }
        }
        return repaired;
    }

    static String sanitizeMessage(String message) {
        return truncateMessage(CredentialRedactor.redact(message), MAX_REPORTED_MESSAGE_LENGTH);
    }

    /**
     * Returns the types of the standard conditions that are still as the operator wrote them.
     *
     * @param applied selects the types that no other manager is known to have written
     */
    static Set<String> findOwnTypes(List<Condition> stored, Predicate<String> applied) {
        Set<String> own = stored.stream()
                .map(Condition::getType)
                .filter(type -> (RECONCILING_TYPE.equals(type) || STALLED_TYPE.equals(type)) && applied.test(type))
                .collect(Collectors.toSet());
        // An update by another controller leaves the operator as a manager of the condition's key.
        boolean ownReady = applied.test(READY_TYPE)
                && stored.stream()
                        .filter(each -> READY_TYPE.equals(each.getType()))
                        .anyMatch(each -> "True".equals(each.getStatus())
                                ? String.valueOf(each.getMessage()).startsWith(READY_MESSAGE)
                                : !own.isEmpty());
        return Stream.concat(own.stream(), ownReady ? Stream.of(READY_TYPE) : Stream.empty())
                .collect(Collectors.toSet());
    }

    /** Truncates a string without splitting a surrogate pair, which the API server would alter. */
    private static String truncateMessage(String text, int limit) {
        return text.length() <= limit
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(limit - 1)) ? limit - 1 : limit) + "…";
    }

    static List<Condition> compute(StatusContent content, List<Condition> before, long generation, Instant now) {
        List<Problem> problems = content.problems();
        List<Condition> conditions = new ArrayList<>();
        if (problems.isEmpty()) {
            String skipped = content.warnings().isEmpty() ? "" : ", except for " + formatMessage(content.warnings());
            conditions.add(newCondition(READY_TYPE, true, "Reconciled", READY_MESSAGE + skipped));
        } else {
            Problem first = problems.getFirst();
            String message = formatMessage(problems);
            Optional<Problem> stalled = problems.stream()
                    .filter(each -> each.severity() == Severity.STALLED)
                    .findFirst();
            conditions.add(newCondition(READY_TYPE, false, first.reason(), message));
            conditions.add(stalled.map(problem ->
                            newCondition(STALLED_TYPE, true, problem.reason(), formatMessage(List.of(problem))))
                    .orElseGet(() -> newCondition(RECONCILING_TYPE, true, first.reason(), message)));
        }
        content.conditions().stream()
                .map(each -> new ConditionBuilder(each).build())
                .forEach(conditions::add);
        conditions.forEach(each -> {
            each.setObservedGeneration(generation);
            each.setLastTransitionTime(lastTransitionTime(each, before, now));
        });
        return conditions;
    }

    static String formatMessage(List<Problem> problems) {
        String message = problems.stream()
                .limit(MAX_PROBLEMS_IN_MESSAGE)
                .map(Problem::toString)
                .collect(Collectors.joining("; "));
        int more = problems.size() - MAX_PROBLEMS_IN_MESSAGE;
        String all = more > 0 ? message + "; " + more + " more" : message;
        return truncateMessage(all, MAX_MESSAGE_LENGTH);
    }

    private static Condition newCondition(String type, boolean status, String reason, String message) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status ? "True" : "False")
                .withReason(reason)
                .withMessage(message)
                .build();
    }

    /** Returns the condition's {@code lastTransitionTime}. */
    static String lastTransitionTime(Condition condition, List<Condition> before, Instant now) {
        return before.stream()
                .filter(each -> condition.getType().equals(each.getType())
                        && Objects.equals(condition.getStatus(), each.getStatus())
                        && each.getLastTransitionTime() != null)
                .map(Condition::getLastTransitionTime)
                .findFirst()
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
