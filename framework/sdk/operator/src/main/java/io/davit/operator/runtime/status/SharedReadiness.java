package io.davit.operator.runtime.status;

import io.davit.operator.runtime.api.StatusManagers;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets several operators of one resource agree on {@code Ready}. Each publishes its verdict as {@code
 * <operator>/Reconciled}, which is {@code Unknown} while it works and {@code False} while it is stalled. All of them
 * derive the same standard conditions from those. All methods are pure.
 */
public final class SharedReadiness {

    private static final String TYPE_SUFFIX = "/Reconciled";

    private SharedReadiness() {}

    public static String conditionType(String operator) {
        return operator + TYPE_SUFFIX;
    }

    /** Returns the verdicts of the other operators. One that was only restored is ignored, because its operator may not exist. */
    public static List<Condition> verdictsOfOthers(String operator, List<Condition> stored, StatusManagers managers) {
        return stored.stream()
                .filter(each -> String.valueOf(each.getType()).endsWith(TYPE_SUFFIX)
                        && !operatorOf(each).equals(operator)
                        && managers.applies(operatorOf(each), each.getType()))
                .toList();
    }

    static Condition verdict(String operator, List<Problem> problems, long generation) {
        Optional<Problem> stalled = problems.stream()
                .filter(each -> each.severity() == Problem.Severity.STALLED)
                .findFirst();
        return new ConditionBuilder()
                .withType(conditionType(operator))
                .withStatus(problems.isEmpty() ? "True" : stalled.isPresent() ? "False" : "Unknown")
                .withReason(
                        problems.isEmpty()
                                ? "Reconciled"
                                : stalled.orElse(problems.getFirst()).reason())
                .withMessage(ResourceConditions.formatMessage(problems))
                .withObservedGeneration(generation)
                .build();
    }

    /** Returns the problems of all operators, in an order that does not depend on who asks. */
    static List<Problem> combine(Condition own, List<Condition> others, long generation) {
        return Stream.concat(Stream.of(own), others.stream())
                .sorted(Comparator.comparing(Condition::getType))
                .flatMap(each -> problemOf(each, generation).stream())
                .toList();
    }

    private static Optional<Problem> problemOf(Condition verdict, long generation) {
        String operator = operatorOf(verdict);
        if (verdict.getObservedGeneration() != null && verdict.getObservedGeneration() != generation) {
            return Optional.of(new Problem(
                    operator,
                    Problem.Severity.WAITING,
                    Problem.PROGRESSING,
                    "has not observed the latest generation; if it was uninstalled, run 'davit state forget TYPE/NAME --operator %s --all'"
                            .formatted(operator)));
        }
        return "True".equals(verdict.getStatus())
                ? Optional.empty()
                : Optional.of(new Problem(
                        operator,
                        "False".equals(verdict.getStatus()) ? Problem.Severity.STALLED : Problem.Severity.WAITING,
                        verdict.getReason(),
                        String.valueOf(verdict.getMessage())));
    }

    private static String operatorOf(Condition verdict) {
        return verdict.getType().substring(0, verdict.getType().length() - TYPE_SUFFIX.length());
    }
}
