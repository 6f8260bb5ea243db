package io.davit.builtin.nodes;

import io.davit.builtin.rules.Field;
import io.davit.builtin.rules.FieldValidator;
import io.davit.builtin.rules.GoStructFormat;
import io.davit.model.error.Cause;
import io.davit.model.error.FieldErrors;
import io.davit.model.error.FieldPath;
import io.davit.model.name.Labels;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates the taints of a Node. */
final class TaintRules {

    private TaintRules() {}

    static void validateTaints(Field taints, FieldValidator fieldValidator) {
        Set<String> seen = new HashSet<>();
        for (Field taint : taints.items()) {
            FieldPath path = FieldPath.of("metadata", "taints").index(indexFromFieldPath(taint));
            fieldValidator.validateString(taint.get("key").withPath(path.child("key")), Labels::key);
            Field value = taint.get("value");
            List<String> problems = Labels.value(value.text());
            if (!problems.isEmpty()) {
                fieldValidator.errors().invalid(path.child("value"), value.text(), String.join(";", problems));
            }
            validateEffect(taint.get("effect").withPath(path.child("effect")), fieldValidator);
            if (!seen.add(taint.get("key").text() + "=" + taint.get("effect").text())) {
                reportDuplicateTaint(path, taint, fieldValidator);
            }
        }
    }

    private static int indexFromFieldPath(Field item) {
        String path = item.path().toString();
        return Integer.parseInt(path.substring(path.lastIndexOf('[') + 1, path.length() - 1));
    }

    private static void validateEffect(Field effect, FieldValidator fieldValidator) {
        if (fieldValidator.requireNonEmpty(effect)) {
            fieldValidator.validateOneOf(effect, "NoSchedule", "PreferNoSchedule", "NoExecute");
        }
    }

    private static void reportDuplicateTaint(FieldPath path, Field taint, FieldValidator fieldValidator) {
        FieldErrors one = new FieldErrors();
        one.duplicate(path, GoStructFormat.format("Taint", taint.value()));
        Cause cause = one.causes().getFirst();
        fieldValidator
                .errors()
                .add(new Cause(
                        cause.reason(),
                        cause.message() + ": taints must be unique by key and effect pair",
                        cause.field()));
    }
}
