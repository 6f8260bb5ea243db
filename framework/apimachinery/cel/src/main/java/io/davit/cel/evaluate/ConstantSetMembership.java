package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.Numeric;
import io.davit.cel.value.Unsigned;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code x in ['a', 'b']} with a list literal, optimized to a set lookup without cost. */
final class ConstantSetMembership extends Step {

    private final Step operand;
    private final Set<Object> candidates;

    private ConstantSetMembership(Step operand, Set<Object> candidates) {
        this.operand = operand;
        this.candidates = candidates;
    }

    /** Returns the optimized step, or null if the list has elements other than scalars. */
    static @Nullable Step tryOptimize(Step value, ListValue list) {
        if (list.size() == 0) {
            return new Constant(false);
        }
        Set<Object> set = new HashSet<>();
        for (Object element : list) {
            if (!(element instanceof Boolean || element instanceof String || Numeric.isNumber(element))) {
                return null;
            }
            set.add(element);
            if (Numeric.isNumber(element)) {
                Long asInt = Numeric.exactInt(element);
                if (asInt != null) {
                    set.add(asInt);
                    set.add((double) (long) asInt);
                }
                Unsigned asUnsigned = Numeric.exactUnsigned(element);
                if (asUnsigned != null) {
                    set.add(asUnsigned);
                    set.add(asUnsigned.toDouble());
                }
            }
        }
        return new ConstantSetMembership(value, set);
    }

    @Override
    Object eval(Evaluation evaluation) {
        Object candidate = operand.eval(evaluation);
        return candidate instanceof Failure ? candidate : (Object) candidates.contains(candidate);
    }
}
