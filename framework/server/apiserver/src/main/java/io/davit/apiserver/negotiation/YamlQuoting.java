package io.davit.apiserver.negotiation;

import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/**
 * Double-quotes strings that YAML 1.1 would otherwise parse as booleans, nulls, numbers or timestamps. Other special
 * strings, such as {@code a: b}, are left to the emitter, which uses single quotes.
 */
final class YamlQuoting extends StringQuotingChecker {

    private static final long serialVersionUID = 1L;

    private static final Set<String> RESERVED_WORDS = Set.of(
            "", "~", "null", "Null", "NULL", "y", "Y", "yes", "Yes", "YES", "n", "N", "no", "No", "NO", "true", "True",
            "TRUE", "false", "False", "FALSE", "on", "On", "ON", "off", "Off", "OFF", "<<", ".nan", ".NaN", ".NAN",
            ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF", "-.inf", "-.Inf", "-.INF");

    private static final Pattern INTEGER_PATTERN =
            Pattern.compile("[-+]?(0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+|[0-9]+)");
    private static final Pattern FLOAT_PATTERN =
            Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
    private static final Pattern BASE_60_PATTERN = Pattern.compile("[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\\.[0-9_]*)?");
    private static final Pattern TIMESTAMP_PATTERN = Pattern.compile("[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}"
            + "(([Tt][0-9]{1,2}:[0-9]{1,2}:[0-9]{1,2}(\\.[0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2}))"
            + "|( [0-9]{1,2}:[0-9]{1,2}:[0-9]{1,2}(\\.[0-9]+)?))?");

    @Override
    public boolean needToQuoteName(String name) {
        return parsesAsNonString(name);
    }

    @Override
    public boolean needToQuoteValue(String value) {
        return parsesAsNonString(value);
    }

    private static boolean parsesAsNonString(String text) {
        if (RESERVED_WORDS.contains(text)) {
            return true;
        }
        char first = text.charAt(0);
        if (first != '.' && first != '+' && first != '-' && (first < '0' || first > '9')) {
            return false;
        }
        String stripped = text.replace("_", "");
        return INTEGER_PATTERN.matcher(stripped).matches()
                || FLOAT_PATTERN.matcher(stripped).matches()
                || BASE_60_PATTERN.matcher(text).matches()
                || TIMESTAMP_PATTERN.matcher(text).matches();
    }
}
