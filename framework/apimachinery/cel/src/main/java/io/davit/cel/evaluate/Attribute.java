package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A value followed by qualifiers, such as {@code self.spec.list[0].?name}. The access costs 1, as does each qualifier.
 * As a branch of {@code ?:} or as an index, only the qualifiers cost, as in cel-go.
 */
final class Attribute extends Step {

    private final Root root;
    private final List<Qualifier> qualifiers;
    private final boolean presenceTestOnly;

    /** The root of an attribute. */
    abstract static class Root {
        /** Resolves the value, which may be an error value. */
        abstract Object resolve(Evaluation evaluation);

        /** Returns whether the access itself costs 1. A conditional does not. */
        boolean hasAccessCost() {
            return true;
        }
    }

    Attribute(Root root) {
        this(root, List.of(), false);
    }

    private Attribute(Root root, List<Qualifier> qualifiers, boolean presenceTestOnly) {
        this.root = root;
        this.qualifiers = qualifiers;
        this.presenceTestOnly = presenceTestOnly;
    }

    /** Returns an attribute whose base is the result of a step. */
    static Attribute of(Step step) {
        return step instanceof Attribute attribute && !attribute.presenceTestOnly
                ? attribute
                : new Attribute(new ComputedRoot(step));
    }

    Attribute withQualifier(Qualifier qualifier) {
        List<Qualifier> longer = new ArrayList<>(qualifiers);
        longer.add(qualifier);
        return new Attribute(root, List.copyOf(longer), false);
    }

    /** Returns a presence test for the qualifier. */
    Attribute withPresenceTest(Qualifier qualifier) {
        return new Attribute(root, withQualifier(qualifier).qualifiers, true);
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object value = resolve(evaluation);
        if (root.hasAccessCost() && !presenceTestOnly) {
            evaluation.addCost(1);
        }
        return value;
    }

    /** Resolves the value without charging for the access. */
    Object resolve(Evaluation evaluation) {
        Object value = root.resolve(evaluation);
        if (value instanceof Failure || qualifiers.isEmpty()) {
            return value;
        }
        boolean optional = false;
        if (value instanceof Optional<?> optionalValue) {
            if (optionalValue.isEmpty()) {
                return presenceTestOnly ? (Object) false : optionalValue;
            }
            optional = true;
            value = optionalValue.get();
        }
        for (int i = 0, last = qualifiers.size() - 1; i <= last; i++) {
            Qualifier qualifier = qualifiers.get(i);
            boolean testing = presenceTestOnly && i == last;
            optional |= qualifier.optional();
            Object key = qualifier.key(evaluation);
            Object part = key instanceof Failure ? key : Qualifier.lookup(value, key);
            if (!optional || part != null && !(part instanceof Failure)) {
                evaluation.addCost(1);
            }
            if (part instanceof Failure failure) {
                return failure;
            }
            if (testing) {
                return part != null;
            }
            if (part == null) {
                return optional
                        ? presenceTestOnly ? (Object) false : Optional.empty()
                        : Qualifier.absentKeyError(value, key);
            }
            value = part;
        }
        return optional ? Optional.of(value) : value;
    }

    /** A variable that the caller provides. */
    static final class Variable extends Root {

        private final String name;
        private final int index;

        Variable(String name, int index) {
            this.name = name;
            this.index = index;
        }

        @Override
        Object resolve(Evaluation evaluation) {
            Object value = evaluation.resolveVariable(name, index);
            return value == null ? new Failure("no such attribute(s): " + name) : value;
        }
    }

    /** The iteration variable of a comprehension. */
    static final class IterationVariable extends Root {

        private final int localIndex;

        IterationVariable(int localIndex) {
            this.localIndex = localIndex;
        }

        @Override
        Object resolve(Evaluation evaluation) {
            Object value = evaluation.locals[localIndex];
            return value == null ? new Failure("no such attribute(s)") : value;
        }
    }

    /** The lazily initialized accumulator of a comprehension. */
    static final class Accumulator extends Root {

        private final int localIndex;
        private final Step initialValue;

        Accumulator(int localIndex, Step initialValue) {
            this.localIndex = localIndex;
            this.initialValue = initialValue;
        }

        @Override
        Object resolve(Evaluation evaluation) {
            Object value = evaluation.locals[localIndex];
            if (value == null) {
                value = Comprehension.toMutableAccumulator(initialValue.eval(evaluation));
                evaluation.locals[localIndex] = value;
            }
            return value;
        }
    }

    /** The result of any other step. */
    static final class ComputedRoot extends Root {

        private final Step step;

        ComputedRoot(Step step) {
            this.step = step;
        }

        @Override
        Object resolve(Evaluation evaluation) {
            return step.eval(evaluation);
        }
    }

    /** {@code condition ? yes : no}. */
    static final class Conditional extends Root {

        private final Step condition;
        private final Step ifTrue;
        private final Step ifFalse;

        Conditional(Step condition, Step ifTrue, Step ifFalse) {
            this.condition = condition;
            this.ifTrue = ifTrue;
            this.ifFalse = ifFalse;
        }

        @Override
        boolean hasAccessCost() {
            return false;
        }

        @Override
        Object resolve(Evaluation evaluation) {
            Object decision = condition.eval(evaluation);
            if (!(decision instanceof Boolean branch)) {
                return decision instanceof Failure ? decision : Failure.NO_SUCH_OVERLOAD;
            }
            Step selected = branch ? ifTrue : ifFalse;
            return selected instanceof Attribute attribute && !attribute.presenceTestOnly
                    ? attribute.resolve(evaluation)
                    : selected.eval(evaluation);
        }
    }
}
