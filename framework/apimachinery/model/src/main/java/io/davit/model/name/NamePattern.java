package io.davit.model.name;

/** A regular expression, with the error message for strings that do not match it. */
record NamePattern(java.util.regex.Pattern regex, boolean allowsDots, String message) {

    static NamePattern of(String description, String regex, String... examples) {
        return new NamePattern(
                java.util.regex.Pattern.compile(regex), false, formatMessage(description, regex, examples));
    }

    /**
     * Creates a pattern for dot-separated segments that each match {@code part}. Matching uses constant stack depth.
     */
    static NamePattern ofDotSeparated(String description, String part, String... examples) {
        String regex = part + "(\\." + part + ")*";
        return new NamePattern(
                java.util.regex.Pattern.compile(part), true, formatMessage(description, regex, examples));
    }

    boolean matches(String value) {
        if (!allowsDots) {
            return regex.matcher(value).matches();
        }
        int start = 0;
        for (int dot = value.indexOf('.'); dot >= 0; dot = value.indexOf('.', start)) {
            if (!regex.matcher(value.substring(start, dot)).matches()) {
                return false;
            }
            start = dot + 1;
        }
        return regex.matcher(value.substring(start)).matches();
    }

    private static String formatMessage(String description, String regex, String... examples) {
        StringBuilder text = new StringBuilder(description).append(" (");
        for (int i = 0; i < examples.length; i++) {
            text.append(i == 0 ? "e.g. " : " or ")
                    .append('\'')
                    .append(examples[i])
                    .append("', ");
        }
        return text.append("regex used for validation is '")
                .append(regex)
                .append("')")
                .toString();
    }
}
