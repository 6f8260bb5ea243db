package io.davit.operator.client;

import io.davit.model.error.ApiException;
import io.davit.model.selector.Requirement;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates and formats label selectors, with both {@code matchLabels} and {@code matchExpressions}. */
public final class LabelSelectors {

    private LabelSelectors() {}

    /** As in Kubernetes, an empty selector matches everything, and a null selector matches nothing. */
    public static boolean matches(@Nullable LabelSelector selector, @Nullable Map<String, String> labels) {
        if (selector == null) {
            return false;
        }
        Map<String, String> existing = Objects.requireNonNullElse(labels, Map.of());
        Map<String, String> desired = Objects.requireNonNullElse(selector.getMatchLabels(), Map.of());
        return existing.entrySet().containsAll(desired.entrySet())
                && selector.getMatchExpressions().stream().allMatch(each -> matches(each, existing));
    }

    private static boolean matches(LabelSelectorRequirement requirement, Map<String, String> labels) {
        String value = labels.get(requirement.getKey());
        return switch (requirement.getOperator()) {
            case "In" -> value != null && requirement.getValues().contains(value);
            case "NotIn" -> value == null || !requirement.getValues().contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> false;
        };
    }

    /**
     * Converts the string form, such as {@code app=web,tier in (a,b),!old}, to {@code matchLabels} and {@code matchExpressions}.
     *
     * @throws IllegalArgumentException if it is invalid, or uses {@code <} or {@code >}, which have no structured form
     */
    public static LabelSelector parse(String text) {
        Map<String, String> labels = new LinkedHashMap<>();
        List<LabelSelectorRequirement> expressions = new ArrayList<>();
        for (Requirement each : parseRequirements(text)) {
            boolean equality = each.operator() == Requirement.Operator.EQUALS
                    || each.operator() == Requirement.Operator.DOUBLE_EQUALS;
            if (!equality || labels.putIfAbsent(each.key(), each.values().getFirst()) != null) {
                expressions.add(new LabelSelectorRequirement(each.key(), operatorName(each), each.values()));
            }
        }
        return new LabelSelector(expressions, labels);
    }

    private static List<Requirement> parseRequirements(String text) {
        try {
            return io.davit.model.selector.LabelSelector.parse(text).requirements();
        } catch (ApiException e) {
            throw new IllegalArgumentException(
                    "couldn't parse the selector string \"" + text + "\": " + e.message(), e);
        }
    }

    private static String operatorName(Requirement requirement) {
        return switch (requirement.operator()) {
            case IN, EQUALS, DOUBLE_EQUALS -> "In";
            case NOT_IN, NOT_EQUALS -> "NotIn";
            case EXISTS -> "Exists";
            case DOES_NOT_EXIST -> "DoesNotExist";
            case GREATER, LESS ->
                throw new IllegalArgumentException("\"" + requirement + "\" isn't supported in label selectors");
        };
    }

    /** Returns the value of a {@code labelSelector} query parameter, before URL encoding. */
    public static String format(LabelSelector selector) {
        Stream<String> labels = selector.getMatchLabels() == null
                ? Stream.empty()
                : selector.getMatchLabels().entrySet().stream().map(each -> each.getKey() + "=" + each.getValue());
        return Stream.concat(labels, selector.getMatchExpressions().stream().map(LabelSelectors::format))
                .collect(Collectors.joining(","));
    }

    private static String format(LabelSelectorRequirement requirement) {
        return switch (requirement.getOperator()) {
            case "Exists" -> requirement.getKey();
            case "DoesNotExist" -> "!" + requirement.getKey();
            default ->
                "%s %s (%s)"
                        .formatted(
                                requirement.getKey(),
                                requirement.getOperator().toLowerCase(Locale.ROOT),
                                String.join(",", requirement.getValues()));
        };
    }
}
