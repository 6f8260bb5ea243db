package io.davit.generator.chart;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts names and versions to the formats that Helm requires. */
public final class ChartNames {

    private static final Pattern VERSION_PATTERN =
            Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9}))?(?:\\.(\\d{1,9}))?[-.]?(.*)");

    private ChartNames() {}

    /** Returns a name of lowercase letters, digits and dashes. */
    static String toChartName(String rawName) {
        String name =
                rawName.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
        return name.isEmpty() ? "operator" : name;
    }

    /**
     * Returns a semantic version: {@code 1.2} becomes {@code 1.2.0}, and {@code 1.2.3.Final} becomes {@code
     * 1.2.3-Final}.
     */
    public static String toSemanticVersion(String rawVersion) {
        Matcher parts = VERSION_PATTERN.matcher(rawVersion);
        if (!parts.matches()) {
            return "0.0.0" + toVersionSuffix(rawVersion);
        }
        return parseNumber(parts.group(1)) + "." + parseNumber(parts.group(2)) + "." + parseNumber(parts.group(3))
                + toVersionSuffix(parts.group(4));
    }

    private static int parseNumber(@org.jspecify.annotations.Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    /** SemVer forbids leading zeros in dot-separated numeric identifiers, so the suffix is written without dots. */
    private static String toVersionSuffix(String qualifier) {
        String letters = qualifier.replaceAll("[^0-9A-Za-z]+", "-").replaceAll("^-|-$", "");
        return letters.isEmpty() ? "" : letters.matches("0\\d+") ? "-r" + letters : "-" + letters;
    }
}
