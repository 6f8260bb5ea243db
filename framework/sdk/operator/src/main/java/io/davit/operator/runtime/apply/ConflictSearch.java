package io.davit.operator.runtime.apply;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds foreign fields without which an object is valid, and none of which can stay. It halves the candidates as
 * QuickXplain does, so one conflict among a hundred fields takes about a dozen validations.
 *
 * @param <E> a validation error. It must stay equal when another list item is removed.
 */
final class ConflictSearch<E> {
    private final List<FieldPath> candidates;
    private final Function<FieldPath, List<FieldPath>> parts;
    private final Function<Set<FieldPath>, Set<E>> validator;
    private final Map<Set<FieldPath>, Set<E>> errorsByRemoved = new HashMap<>();
    private final Set<E> errors = new HashSet<>();

    /**
     * @param parts returns the fields that can be removed instead of all of a field
     * @param validator returns the errors of the object without the given fields
     */
    ConflictSearch(
            List<FieldPath> candidates,
            Function<FieldPath, List<FieldPath>> parts,
            Function<Set<FieldPath>, Set<E>> validator) {
        this.candidates = candidates;
        this.parts = parts;
        this.validator = validator;
    }

    /** Returns an empty list if an error remains without any foreign field. */
    List<FieldPath> find(Set<E> reported) {
        List<FieldPath> conflicts = List.of();
        // A removal can cause another error, such as a mount without its volume.
        for (Set<E> remaining = reported; !remaining.isEmpty(); remaining = errorsWithout(conflicts)) {
            if (!errors.addAll(remaining) || !suffices(candidates)) {
                return List.of();
            }
            conflicts = minimize(List.of(), candidates);
        }
        return conflicts;
    }

    /** Returns those of the fields that must be removed too, given that removing all of them suffices. */
    private List<FieldPath> minimize(List<FieldPath> removed, List<FieldPath> fields) {
        if (fields.isEmpty() || suffices(removed)) {
            return List.of();
        }
        if (fields.size() == 1) {
            List<FieldPath> smaller = parts.apply(fields.getFirst());
            return !smaller.isEmpty() && suffices(concat(removed, smaller)) ? minimize(removed, smaller) : fields;
        }
        List<FieldPath> front = fields.subList(0, fields.size() / 2);
        List<FieldPath> back = minimize(concat(removed, front), fields.subList(front.size(), fields.size()));
        return concat(minimize(concat(removed, back), front), back);
    }

    /** Other errors do not count here, because a field that is removed only on trial may be immutable or required. */
    private boolean suffices(List<FieldPath> removed) {
        return Collections.disjoint(errors, errorsWithout(removed));
    }

    private Set<E> errorsWithout(List<FieldPath> removed) {
        return errorsByRemoved.computeIfAbsent(Set.copyOf(removed), validator);
    }

    private static List<FieldPath> concat(List<FieldPath> first, List<FieldPath> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
