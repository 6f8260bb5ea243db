package io.davit.cel.library;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.davit.cel.value.Failure;
import io.davit.cel.value.PlainList;
import io.davit.schema.PatternLimits;
import io.davit.schema.TextPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Implements the regular expression functions, with RE2 syntax and linear running time. */
public final class Patterns {

    /** The functions whose second argument is a pattern. */
    public static final Set<String> FUNCTIONS = Set.of("matches", "find", "findAll");

    private Patterns() {}

    /** Returns the compiled {@link Pattern}, or a {@link Failure} with Go's error message. */
    public static Object compile(String text) {
        String exceeded = PatternLimits.exceeded(text);
        if (exceeded != null) {
            return new Failure(exceeded);
        }
        try {
            return TextPattern.compile(text);
        } catch (PatternSyntaxException e) {
            return new Failure(e.getMessage() == null ? "error parsing regexp" : e.getMessage());
        }
    }

    /** Returns the function's implementation for a precompiled pattern. */
    public static Function.Body with(String function, Pattern pattern) {
        return arguments -> {
            if (!(arguments[0] instanceof String text)) {
                return Failure.NO_SUCH_OVERLOAD;
            }
            return switch (function) {
                case "matches" -> pattern.matcher(text).find();
                case "find" -> find(pattern, text);
                default -> findAll(pattern, text, arguments.length > 2 && arguments[2] instanceof Long max ? max : -1);
            };
        };
    }

    static Object matches(String text, String pattern) {
        return compile(pattern) instanceof Pattern compiled
                ? compiled.matcher(text).find()
                : compile(pattern);
    }

    static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? matcher.group() : "";
    }

    /** Returns up to {@code max} matches, or all if it is negative. */
    static PlainList findAll(Pattern pattern, String text, long max) {
        List<Object> found = new ArrayList<>();
        Matcher matcher = pattern.matcher(text);
        int end = -1;
        while ((max < 0 || found.size() < max) && matcher.find()) {
            // skip an empty match directly after the previous match
            if (matcher.end() > matcher.start() || matcher.start() != end) {
                found.add(matcher.group());
            }
            end = matcher.end();
        }
        return new PlainList(found);
    }
}
