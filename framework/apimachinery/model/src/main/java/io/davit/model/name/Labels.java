package io.davit.model.name;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Validates label keys and values, annotation keys and other qualified names. Each method returns Kubernetes' error
 * messages, or an empty list if the value is valid.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set">Labels</a>
 */
public final class Labels {

    private static final String NAME_REGEX = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
    private static final String NAME_MESSAGE =
            "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";
    private static final String[] NAME_EXAMPLES = {"MyName", "my.name", "123-abc"};

    private static final NamePattern NAME_PART_PATTERN = NamePattern.of(NAME_MESSAGE, NAME_REGEX, NAME_EXAMPLES);
    private static final NamePattern KEY_PATTERN =
            NamePattern.of("a valid label key " + NAME_MESSAGE, NAME_REGEX, NAME_EXAMPLES);
    private static final NamePattern VALUE_PATTERN = NamePattern.of(
            "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end"
                    + " with an alphanumeric character",
            "(" + NAME_REGEX + ")?",
            "MyValue",
            "my_value",
            "12345");

    private Labels() {}

    /** Validates a label key: a name with an optional DNS subdomain prefix and slash. */
    public static List<String> key(String value) {
        int slash = value.indexOf('/');
        if (slash != value.lastIndexOf('/')) {
            return List.of(KEY_PATTERN.message()
                    + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
        }
        List<String> problems = slash < 0 ? new ArrayList<>() : validatePrefix(value.substring(0, slash));
        problems.addAll(validateNamePart(value.substring(slash + 1)));
        return problems;
    }

    /** Validates a label value, which has at most 63 bytes and may be empty. */
    public static List<String> value(String value) {
        return validateLengthAndPattern(value, VALUE_PATTERN, "");
    }

    private static List<String> validatePrefix(String prefix) {
        if (prefix.isEmpty()) {
            return new ArrayList<>(List.of("prefix part must be non-empty"));
        }
        List<String> problems = new ArrayList<>();
        for (String problem : Names.dns1123Subdomain(prefix)) {
            problems.add("prefix part "
                    + (problem.startsWith("must be no more") ? maxLengthMessage(Names.SUBDOMAIN_MAX) : problem));
        }
        return problems;
    }

    private static List<String> validateNamePart(String name) {
        if (name.isEmpty()) {
            // An empty name also fails the pattern, and both errors are reported.
            return List.of("name part must be non-empty", "name part " + NAME_PART_PATTERN.message());
        }
        return validateLengthAndPattern(name, NAME_PART_PATTERN, "name part ");
    }

    private static List<String> validateLengthAndPattern(String value, NamePattern pattern, String messagePrefix) {
        List<String> problems = new ArrayList<>();
        if (value.getBytes(StandardCharsets.UTF_8).length > Names.LABEL_MAX) {
            problems.add(messagePrefix + maxLengthMessage(Names.LABEL_MAX));
        }
        if (!pattern.matches(value)) {
            problems.add(messagePrefix + pattern.message());
        }
        return problems;
    }

    private static String maxLengthMessage(int max) {
        return "must be no more than " + max + " bytes";
    }
}
