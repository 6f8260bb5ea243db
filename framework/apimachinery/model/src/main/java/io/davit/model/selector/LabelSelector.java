package io.davit.model.selector;

import io.davit.model.error.ApiException;
import io.davit.model.error.FieldErrors;
import io.davit.model.selector.Requirement.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An immutable label selector: a set of requirements that must all match. Matching takes one map lookup per
 * requirement.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors">Label
 *     selectors</a>
 */
public final class LabelSelector {

    private static final LabelSelector EVERYTHING = new LabelSelector(List.of(), true);
    private static final LabelSelector NOTHING = new LabelSelector(List.of(), false);

    private final List<Requirement> requirements;
    private final boolean selectable;

    private LabelSelector(List<Requirement> requirements, boolean selectable) {
        this.requirements = requirements;
        this.selectable = selectable;
    }

    /** Matches all objects. */
    public static LabelSelector everything() {
        return EVERYTHING;
    }

    /** Matches no objects, like an absent selector in a spec. */
    public static LabelSelector nothing() {
        return NOTHING;
    }

    public static LabelSelector of(List<Requirement> requirements) {
        return requirements.isEmpty() ? EVERYTHING : sortedByKey(requirements);
    }

    /** Creates an equality-based selector, as used by Services and ReplicationControllers. */
    public static LabelSelector ofLabels(Map<String, String> labels) {
        List<Requirement> all = new ArrayList<>();
        labels.forEach((key, value) -> all.add(new Requirement(key, Operator.EQUALS, List.of(value))));
        return of(all);
    }

    /**
     * Parses the {@code labelSelector} parameter, such as {@code a=b,c!=d,e in (x,y),!f,g>1}.
     *
     * @throws ApiException 400 if the syntax is invalid
     */
    public static LabelSelector parse(String text) {
        return of(new LabelSelectorParser(text).parse());
    }

    /**
     * Reads {@code matchLabels} and {@code matchExpressions}. An absent selector matches nothing, an empty one everything.
     *
     * @throws ApiException 400 if it is not valid
     */
    public static LabelSelector of(@Nullable JsonNode selector) {
        if (selector == null || !selector.isObject()) {
            return NOTHING;
        }
        List<Requirement> all = new ArrayList<>();
        selector.path("matchLabels")
                .properties()
                .forEach(label -> all.add(validatedRequirement(
                        label.getKey(),
                        Operator.EQUALS,
                        List.of(label.getValue().asString("")))));
        for (JsonNode expression : selector.path("matchExpressions")) {
            List<String> values = new ArrayList<>();
            expression.path("values").forEach(value -> values.add(value.asString("")));
            all.add(validatedRequirement(
                    expression.path("key").asString(""),
                    parseOperator(expression.path("operator").asString("")),
                    values));
        }
        return of(all);
    }

    public boolean matches(Map<String, String> labels) {
        for (Requirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return selectable;
    }

    public boolean isEverything() {
        return selectable && requirements.isEmpty();
    }

    /** Returns the requirements, sorted by key. */
    public List<Requirement> requirements() {
        return requirements;
    }

    /** Returns the canonical form, with requirements sorted by key and their values sorted. */
    @Override
    public String toString() {
        return String.join(",", requirements.stream().map(Requirement::toString).toList());
    }

    /**
     * Creates a validated requirement.
     *
     * @throws ApiException 400 with all validation errors
     */
    static Requirement validatedRequirement(String key, Operator operator, List<String> values) {
        FieldErrors errors = new FieldErrors();
        RequirementValidator.validate(key, operator, values, errors);
        if (!errors.isEmpty()) {
            throw ApiException.badRequest(RequirementValidator.formatCauses(errors.causes()));
        }
        return new Requirement(key, operator, values);
    }

    private static Operator parseOperator(String name) {
        return switch (name) {
            case "In" -> Operator.IN;
            case "NotIn" -> Operator.NOT_IN;
            case "Exists" -> Operator.EXISTS;
            case "DoesNotExist" -> Operator.DOES_NOT_EXIST;
            default -> throw ApiException.badRequest("\"" + name + "\" is not a valid label selector operator");
        };
    }

    private static LabelSelector sortedByKey(List<Requirement> requirements) {
        List<Requirement> sorted = new ArrayList<>(requirements);
        sorted.sort(Comparator.comparing(Requirement::key));
        return new LabelSelector(List.copyOf(sorted), true);
    }
}
