package io.davit.model.selector;

import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.json.Json;
import io.davit.model.name.Labels;
import io.davit.model.selector.Requirement.Operator;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;

/** Checks one requirement of a label selector. */
final class RequirementValidator {

    private static final FieldPath VALUES_PATH = FieldPath.of("values");

    private RequirementValidator() {}

    static void validate(String key, Operator operator, List<String> values, FieldErrors errors) {
        validateKey(key, FieldPath.of("key"), errors);
        switch (operator) {
            case IN, NOT_IN -> {
                if (values.isEmpty()) {
                    errors.invalid(
                            VALUES_PATH, toJson(values), "for 'in', 'notin' operators, values set can't be empty");
                }
            }
            case EQUALS, DOUBLE_EQUALS, NOT_EQUALS -> {
                if (values.size() != 1) {
                    errors.invalid(VALUES_PATH, toJson(values), "exact-match compatibility requires one single value");
                }
            }
            case EXISTS, DOES_NOT_EXIST -> {
                if (!values.isEmpty()) {
                    errors.invalid(
                            VALUES_PATH, toJson(values), "values set must be empty for exists and does not exist");
                }
            }
            case GREATER, LESS -> validateIntegerValue(values, errors);
        }
        for (int i = 0; i < values.size(); i++) {
            String problem = String.join("; ", Labels.value(values.get(i)));
            if (!problem.isEmpty()) {
                errors.invalid(VALUES_PATH.index(i).key(key), values.get(i), problem);
            }
        }
    }

    static void validateKey(String key, FieldPath path, FieldErrors errors) {
        String problem = String.join("; ", Labels.key(key));
        if (!problem.isEmpty()) {
            errors.invalid(path, key, problem);
        }
    }

    /** Joins the errors, in brackets if there are several. */
    static String formatCauses(List<Cause> causes) {
        List<String> messages = causes.stream()
                .map(cause -> cause.field() + ": " + cause.message())
                .distinct()
                .toList();
        return messages.size() == 1 ? messages.get(0) : "[" + String.join(", ", messages) + "]";
    }

    private static void validateIntegerValue(List<String> values, FieldErrors errors) {
        if (values.size() != 1) {
            errors.invalid(VALUES_PATH, toJson(values), "for 'Gt', 'Lt' operators, exactly one value is required");
        }
        for (int i = 0; i < values.size(); i++) {
            try {
                Long.parseLong(values.get(i));
            } catch (NumberFormatException noInteger) {
                errors.invalid(
                        VALUES_PATH.index(i), values.get(i), "for 'Gt', 'Lt' operators, the value must be an integer");
            }
        }
    }

    private static ArrayNode toJson(List<String> values) {
        ArrayNode list = Json.array();
        values.forEach(list::add);
        return list;
    }
}
