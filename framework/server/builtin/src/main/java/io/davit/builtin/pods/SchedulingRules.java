package io.davit.builtin.pods;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.model.name.Labels;
import io.davit.model.name.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates a pod's affinity, tolerations, topology spread constraints and scheduling gates.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/">Scheduling, preemption and eviction</a>
 */
public final class SchedulingRules {

    private static final String DUPLICATE_KEY_MESSAGE = "exists in both matchLabelKeys and labelSelector";

    private SchedulingRules() {}

    static void validateAffinity(Field affinity, FieldValidator fieldValidator) {
        Field node = affinity.get("nodeAffinity");
        Field required = node.get("requiredDuringSchedulingIgnoredDuringExecution");
        if (required.isPresent()) {
            validateNodeSelector(required, fieldValidator);
        }
        for (Field term :
                node.get("preferredDuringSchedulingIgnoredDuringExecution").items()) {
            validateWeight(term.get("weight"), fieldValidator);
            validateNodeSelectorTerm(term.get("preference"), false, fieldValidator);
        }
        validatePodAffinity(affinity.get("podAffinity"), fieldValidator);
        validatePodAffinity(affinity.get("podAntiAffinity"), fieldValidator);
    }

    public static void validateNodeSelector(Field selector, FieldValidator fieldValidator) {
        Field terms = selector.get("nodeSelectorTerms");
        if (terms.size() == 0) {
            fieldValidator.required(terms, "must have at least one node selector term");
        }
        terms.items().forEach(term -> validateNodeSelectorTerm(term, true, fieldValidator));
    }

    private static void validateNodeSelectorTerm(Field term, boolean required, FieldValidator fieldValidator) {
        for (Field requirement : term.get("matchExpressions").items()) {
            validateNodeLabelRequirement(requirement, required, fieldValidator);
        }
        for (Field requirement : term.get("matchFields").items()) {
            validateNodeFieldRequirement(requirement, fieldValidator);
        }
    }

    private static void validateNodeLabelRequirement(
            Field requirement, boolean required, FieldValidator fieldValidator) {
        Field values = requirement.get("values");
        Field operator = requirement.get("operator");
        switch (operator.text()) {
            case "In", "NotIn" -> {
                if (values.size() == 0) {
                    fieldValidator.required(values, "must be specified when `operator` is 'In' or 'NotIn'");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (values.size() > 0) {
                    fieldValidator.forbidden(
                            values, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
                }
            }
            case "Gt", "Lt" -> {
                if (values.size() != 1) {
                    fieldValidator.required(values, "must be specified single value when `operator` is 'Lt' or 'Gt'");
                }
            }
            default -> fieldValidator.reportInvalidString(operator, "not a valid selector operator");
        }
        fieldValidator.validateString(requirement.get("key"), Labels::key);
        if (required) {
            values.items().forEach(value -> fieldValidator.validateString(value, Labels::value));
        }
    }

    private static void validateNodeFieldRequirement(Field requirement, FieldValidator fieldValidator) {
        Field values = requirement.get("values");
        Field operator = requirement.get("operator");
        if (!operator.textEquals("In") && !operator.textEquals("NotIn")) {
            fieldValidator.reportInvalidString(operator, "not a valid selector operator");
        } else if (values.size() != 1) {
            fieldValidator.required(
                    values, "must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
        }
        if (!requirement.get("key").textEquals("metadata.name")) {
            fieldValidator.reportInvalidString(requirement.get("key"), "not a valid field selector key");
        } else {
            values.items().forEach(value -> fieldValidator.validateString(value, Names::dns1123Subdomain));
        }
    }

    private static void validatePodAffinity(Field affinity, FieldValidator fieldValidator) {
        for (Field term :
                affinity.get("requiredDuringSchedulingIgnoredDuringExecution").items()) {
            validatePodAffinityTerm(term, fieldValidator);
        }
        for (Field term :
                affinity.get("preferredDuringSchedulingIgnoredDuringExecution").items()) {
            validateWeight(term.get("weight"), fieldValidator);
            validatePodAffinityTerm(term.get("podAffinityTerm"), fieldValidator);
        }
    }

    private static void validateWeight(Field weight, FieldValidator fieldValidator) {
        if (weight.longValue() < 1 || weight.longValue() > 100) {
            fieldValidator.errors().invalid(weight.path(), weight.longValue(), "must be in the range 1-100");
        }
    }

    private static void validatePodAffinityTerm(Field term, FieldValidator fieldValidator) {
        fieldValidator.validateLabelSelector(term.get("labelSelector"));
        fieldValidator.validateLabelSelector(term.get("namespaceSelector"));
        for (Field namespace : term.get("namespaces").items()) {
            fieldValidator.validateString(
                    namespace.withPath(term.get("namespace").path()), Names::dns1123Label);
        }
        validateMatchLabelKeys(term, fieldValidator);
        Field key = term.get("topologyKey");
        if (key.text().isEmpty()) {
            fieldValidator.required(key, "can not be empty");
        }
        fieldValidator.validateString(key, Labels::key);
    }

    private static void validateMatchLabelKeys(Field term, FieldValidator fieldValidator) {
        Field match = term.get("matchLabelKeys");
        Field mismatch = term.get("mismatchLabelKeys");
        Field selector = term.get("labelSelector");
        for (Field keys : List.of(match, mismatch)) {
            if (keys.size() > 0 && selector.isAbsent()) {
                fieldValidator.forbidden(keys, "must not be specified when labelSelector is not set");
            } else {
                keys.items().forEach(key -> fieldValidator.validateString(key, Labels::key));
            }
        }
        Set<String> seen = new HashSet<>();
        selector.get("matchLabels").entries().forEach(label -> seen.add(label.key()));
        for (Field expression : selector.get("matchExpressions").items()) {
            String key = expression.get("key").text();
            int index = match.strings().lastIndexOf(key);
            if (index >= 0 && seen.contains(key)) {
                fieldValidator.errors().invalid(term.path().index(index), key, DUPLICATE_KEY_MESSAGE);
            }
            seen.add(key);
        }
        for (Field key : match.items()) {
            if (mismatch.strings().contains(key.text())) {
                fieldValidator.invalid(key, "exists in both matchLabelKeys and mismatchLabelKeys");
            }
        }
    }

    public static void validateTolerations(Field tolerations, FieldValidator fieldValidator) {
        for (Field toleration : tolerations.items()) {
            validateToleration(toleration, fieldValidator);
        }
    }

    private static void validateToleration(Field toleration, FieldValidator fieldValidator) {
        Field key = toleration.get("key");
        Field operator = toleration.get("operator");
        Field effect = toleration.get("effect");
        String value = toleration.get("value").text();
        if (!key.text().isEmpty()) {
            fieldValidator.validateString(key, Labels::key);
        } else if (!operator.textEquals("Exists")) {
            fieldValidator.reportInvalidString(
                    operator,
                    "operator must be Exists when `key` is empty, which means \"match all values and all keys\"");
        }
        if (toleration.get("tolerationSeconds").isPresent() && !effect.textEquals("NoExecute")) {
            fieldValidator.reportInvalidString(effect, "effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        switch (operator.text()) {
            case "", "Equal" -> {
                List<String> problems = Labels.value(value);
                if (!problems.isEmpty()) {
                    fieldValidator.errors().invalid(operator.path(), value, String.join(";", problems));
                }
            }
            case "Exists" -> {
                if (!value.isEmpty()) {
                    fieldValidator
                            .errors()
                            .invalid(operator.path(), value, "value must be empty when `operator` is 'Exists'");
                }
            }
            // These operators are behind a disabled feature gate, so the message differs from that for an unknown
            // operator.
            case "Lt", "Gt" ->
                fieldValidator
                        .errors()
                        .notSupported(operator.path(), operator.text(), List.of("Equal", "Exists", "Lt", "Gt"));
            default -> fieldValidator.validateOneOf(operator, "Equal", "Exists");
        }
        if (!effect.text().isEmpty()) {
            fieldValidator.validateOneOf(effect, "NoSchedule", "PreferNoSchedule", "NoExecute");
        }
    }

    static void validateTopologySpread(Field constraints, FieldValidator fieldValidator) {
        List<Field> all = constraints.items();
        for (int i = 0; i < all.size(); i++) {
            validateTopologySpread(all.get(i), all.subList(i + 1, all.size()), fieldValidator);
        }
    }

    private static void validateTopologySpread(Field constraint, List<Field> following, FieldValidator fieldValidator) {
        validatePositive(constraint.get("maxSkew"), fieldValidator);
        if (constraint.get("topologyKey").text().isEmpty()) {
            fieldValidator.required(constraint.get("topologyKey"), "can not be empty");
        }
        Field action = constraint.get("whenUnsatisfiable");
        fieldValidator.validateOneOf(action, "DoNotSchedule", "ScheduleAnyway");
        String pair = "{" + constraint.get("topologyKey").text() + ", " + action.text() + "}";
        for (Field other : following) {
            String otherPair = "{" + other.get("topologyKey").text() + ", "
                    + other.get("whenUnsatisfiable").text() + "}";
            if (otherPair.equals(pair)) {
                fieldValidator
                        .errors()
                        .duplicate(
                                constraint
                                        .get("{topologyKey, whenUnsatisfiable}")
                                        .path(),
                                pair);
                break;
            }
        }
        Field domains = constraint.get("minDomains");
        if (domains.isPresent()) {
            validatePositive(domains, fieldValidator);
            if (!action.textEquals("DoNotSchedule")) {
                fieldValidator.invalid(
                        domains, "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + action.text());
            }
        }
        PodFieldChecks.validateOneOfIfSet(constraint.get("nodeAffinityPolicy"), fieldValidator, "Honor", "Ignore");
        PodFieldChecks.validateOneOfIfSet(constraint.get("nodeTaintsPolicy"), fieldValidator, "Honor", "Ignore");
        validateSpreadMatchLabelKeys(constraint, fieldValidator);
        fieldValidator.validateLabelSelector(constraint.get("labelSelector"));
    }

    private static void validateSpreadMatchLabelKeys(Field constraint, FieldValidator fieldValidator) {
        Field keys = constraint.get("matchLabelKeys");
        Field selector = constraint.get("labelSelector");
        if (keys.size() == 0) {
            return;
        }
        if (selector.isAbsent()) {
            fieldValidator.forbidden(keys, "must not be specified when labelSelector is not set");
        }
        Set<String> selected = new HashSet<>();
        Set<String> duplicates = new HashSet<>();
        selector.get("matchLabels").entries().forEach(label -> selected.add(label.key()));
        for (Field expression : selector.get("matchExpressions").items()) {
            // The keys are merged into the selector on create, so a key appears twice only if the selector already had
            // it.
            if (!selected.add(expression.get("key").text())) {
                duplicates.add(expression.get("key").text());
            }
        }
        for (Field key : keys.items()) {
            fieldValidator.validateString(key, Labels::key);
            if (duplicates.contains(key.text())) {
                fieldValidator.invalid(key, DUPLICATE_KEY_MESSAGE);
            }
        }
    }

    private static void validatePositive(Field number, FieldValidator fieldValidator) {
        if (number.longValue() <= 0) {
            fieldValidator.errors().invalid(number.path(), number.longValue(), "must be greater than zero");
        }
    }

    static void validateSchedulingGates(Field gates, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field gate : gates.items()) {
            String name = gate.get("name").text();
            PodFieldChecks.validateQualifiedName(gate, name, fieldValidator);
            if (!seen.add(name)) {
                fieldValidator.errors().duplicate(gate.path(), name);
            }
        }
    }

    static void validateReadinessGates(Field gates, FieldValidator fieldValidator) {
        gates.items().forEach(gate -> fieldValidator.validateString(gate.get("conditionType"), Labels::key));
    }
}
