package io.davit.schema;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A lazily compiled regular expression in RE2 syntax. Matching is unanchored and takes linear time.
 *
 * @see <a href="https://github.com/google/re2/wiki/Syntax">RE2 syntax</a>
 */
public final class TextPattern {

    private final String regex;
    private volatile @Nullable Pattern compiled;

    public TextPattern(String regex) {
        this.regex = regex;
    }

    /** Returns the syntax error with the message of Go's {@code regexp} package, or null if the pattern is valid. */
    public static @Nullable String problem(String text) {
        String exceeded = PatternLimits.exceeded(text);
        if (exceeded != null) {
            return exceeded;
        }
        try {
            compile(text);
            return null;
        } catch (PatternSyntaxException e) {
            String location = e.getPattern();
            return "error parsing regexp: " + e.getDescription() + (location == null ? "" : ": `" + location + "`");
        }
    }

    /**
     * Compiles a user-supplied pattern, which must have passed {@link PatternLimits}.
     *
     * @throws PatternSyntaxException if it is invalid
     */
    public static Pattern compile(String text) {
        try {
            return Pattern.compile(CaseFolding.expandCaseVariants(UnicodeClasses.expand(text)));
        } catch (PatternSyntaxException e) {
            // report the error for the original pattern
            Pattern.compile(text);
            throw e;
        }
    }

    public String text() {
        return regex;
    }

    /** Returns whether the pattern matches anywhere in the value. An invalid pattern never matches. */
    public boolean foundIn(String value) {
        Pattern pattern = compiled;
        if (pattern == null) {
            try {
                pattern = compile(regex);
            } catch (PatternSyntaxException e) {
                return false;
            }
            compiled = pattern;
        }
        return pattern.matcher(value).find();
    }

    @Override
    public String toString() {
        return regex;
    }
}
