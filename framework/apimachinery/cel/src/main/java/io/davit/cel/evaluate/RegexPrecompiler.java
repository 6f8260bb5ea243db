package io.davit.cel.evaluate;

import com.google.re2j.Pattern;
import io.davit.cel.library.Function;
import io.davit.cel.library.Patterns;
import io.davit.cel.value.Failure;

/** Compiles regular expression literals once, during planning. */
final class RegexPrecompiler {

    private RegexPrecompiler() {}

    static Function.Body precompile(String function, Step[] arguments, Function.Body body) {
        if (!Patterns.FUNCTIONS.contains(function)
                || arguments.length < 2
                || !(arguments[1] instanceof Constant constant)
                || !(constant.value() instanceof String regex)) {
            return body;
        }
        Object compiled = Patterns.compile(regex);
        if (compiled instanceof Failure failure) {
            throw new Planner.PlanningException(failure.message());
        }
        return compiled instanceof Pattern pattern ? Patterns.with(function, pattern) : body;
    }
}
