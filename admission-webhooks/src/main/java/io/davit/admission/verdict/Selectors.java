package io.davit.admission.verdict;

import io.davit.model.selector.LabelSelector;
import io.davit.model.selector.Requirement;
import io.davit.model.selector.Requirement.Operator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reasons about label selectors without the objects that they select. */
public final class Selectors {

    /** The label that holds the name of a namespace. */
    public static final String NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name";

    /** Not a valid label value, so no selector mentions it. */
    public static final String SENTINEL_LABEL_VALUE = "/";

    private Selectors() {}

    /** Returns whether some set of labels meets all requirements. */
    public static boolean isSatisfiable(List<Requirement> requirements) {
        return requirements.stream().collect(Collectors.groupingBy(Requirement::key)).values().stream()
                .allMatch(ofKey -> candidateLabelSets(ofKey).anyMatch(LabelSelector.of(ofKey)::matches));
    }

    private static Stream<Map<String, String>> candidateLabelSets(List<Requirement> ofKey) {
        Stream<String> values =
                Stream.concat(Stream.of(SENTINEL_LABEL_VALUE), ofKey.stream().flatMap(each -> each.values().stream()));
        return Stream.concat(
                Stream.of(Map.of()), values.map(value -> Map.of(ofKey.getFirst().key(), value)));
    }

    /** Returns whether a requirement is {@code NotIn} or {@code DoesNotExist}. */
    public static boolean isNegative(Requirement requirement) {
        return requirement.matches(Map.of());
    }

    public static Requirement negate(Requirement requirement) {
        boolean negative = isNegative(requirement);
        Operator operator = requirement.values().isEmpty()
                ? (negative ? Operator.EXISTS : Operator.DOES_NOT_EXIST)
                : (negative ? Operator.IN : Operator.NOT_IN);
        return new Requirement(requirement.key(), operator, requirement.values());
    }
}
