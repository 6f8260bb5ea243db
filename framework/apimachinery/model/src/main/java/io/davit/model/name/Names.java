package io.davit.model.name;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Validates names. Each method returns Kubernetes' error messages, or an empty list if the value is valid.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/names/">Object names and IDs</a>
 */
public final class Names {

    public static final int LABEL_MAX = 63;
    public static final int SUBDOMAIN_MAX = 253;

    private static final String LABEL_REGEX = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String LABEL_MESSAGE =
            "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an"
                    + " alphanumeric character";

    private static final NamePattern DNS_1123_LABEL_PATTERN =
            NamePattern.of(LABEL_MESSAGE, LABEL_REGEX, "my-name", "123-abc");
    private static final NamePattern DNS_1123_SUBDOMAIN_PATTERN = NamePattern.ofDotSeparated(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end"
                    + " with an alphanumeric character",
            LABEL_REGEX,
            "example.com");
    private static final NamePattern UNDERSCORE_SUBDOMAIN_PATTERN = NamePattern.ofDotSeparated(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start"
                    + " and end with an alphanumeric character",
            "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?",
            "example.com");
    private static final NamePattern WILDCARD_SUBDOMAIN_PATTERN = NamePattern.of(
            "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower"
                    + " case alphanumeric characters, '-' or '.' and end with an alphanumeric character",
            "\\*\\." + LABEL_REGEX + "(\\." + LABEL_REGEX + ")*",
            "*.example.com");
    private static final NamePattern DNS_1035_LABEL_PATTERN = NamePattern.of(
            "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and"
                    + " end with an alphanumeric character",
            "[a-z]([-a-z0-9]*[a-z0-9])?",
            "my-name",
            "abc-123");
    private static final NamePattern C_IDENTIFIER_PATTERN = NamePattern.of(
            "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or"
                    + " '_'",
            "[A-Za-z_][A-Za-z0-9_]*",
            "my_name",
            "MY_NAME",
            "MyName");
    private static final NamePattern CONFIG_KEY_PATTERN = NamePattern.of(
            "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
            "[-._a-zA-Z0-9]+",
            "key.name",
            "KEY_NAME",
            "key-name");
    private static final NamePattern HTTP_HEADER_NAME_PATTERN = NamePattern.of(
            "a valid HTTP header must consist of alphanumeric characters or '-'", "[-A-Za-z0-9]+", "X-Header-Name");
    private static final NamePattern PERCENT_PATTERN = NamePattern.of(
            "a valid percent string must be a numeric string followed by an ending '%'", "[0-9]+%", "1%", "93%");

    private static final java.util.regex.Pattern PORT_NAME_PATTERN = java.util.regex.Pattern.compile("[-a-z0-9]+");
    private static final int MAX_PORT_NAME_LENGTH = 15;

    private Names() {}

    /** Validates a lowercase RFC 1123 label. */
    public static List<String> dns1123Label(String value) {
        List<String> problems = validateLength(value, LABEL_MAX);
        if (!DNS_1123_LABEL_PATTERN.matches(value)) {
            // A valid subdomain gets a specific message about its dots.
            problems.add(
                    DNS_1123_SUBDOMAIN_PATTERN.matches(value)
                            ? "must not contain dots"
                            : DNS_1123_LABEL_PATTERN.message());
        }
        return problems;
    }

    /** Validates a lowercase RFC 1123 subdomain. */
    public static List<String> dns1123Subdomain(String value) {
        return validateLengthAndPattern(value, SUBDOMAIN_MAX, DNS_1123_SUBDOMAIN_PATTERN);
    }

    /** Like {@link #dns1123Subdomain}, for kinds with declarative validation, whose length error says bytes. */
    public static List<String> longName(String value) {
        List<String> problems = new ArrayList<>();
        if (value.length() > SUBDOMAIN_MAX) {
            problems.add("must be no more than " + SUBDOMAIN_MAX + " bytes");
        }
        if (!DNS_1123_SUBDOMAIN_PATTERN.matches(value)) {
            problems.add(DNS_1123_SUBDOMAIN_PATTERN.message());
        }
        return problems;
    }

    /** Like {@link #dns1123Subdomain}, but allows underscores in labels. */
    public static List<String> dns1123SubdomainWithUnderscore(String value) {
        return validateLengthAndPattern(value, SUBDOMAIN_MAX, UNDERSCORE_SUBDOMAIN_PATTERN);
    }

    /** Validates a subdomain that is prefixed with {@code *.}. */
    public static List<String> wildcardSubdomain(String value) {
        List<String> problems = validateLength(value, SUBDOMAIN_MAX);
        if (!value.startsWith("*.") || !DNS_1123_SUBDOMAIN_PATTERN.matches(value.substring(2))) {
            problems.add(WILDCARD_SUBDOMAIN_PATTERN.message());
        }
        return problems;
    }

    /** Validates an RFC 1035 label, which must start with a letter, as Service names did before 1.36. */
    public static List<String> dns1035Label(String value) {
        return validateLengthAndPattern(value, LABEL_MAX, DNS_1035_LABEL_PATTERN);
    }

    public static List<String> cIdentifier(String value) {
        return validateLengthAndPattern(value, Integer.MAX_VALUE, C_IDENTIFIER_PATTERN);
    }

    /** Validates an environment variable name: printable ASCII without {@code =}. */
    public static List<String> relaxedEnvVarName(String value) {
        List<String> problems = new ArrayList<>();
        if (value.isEmpty()) {
            problems.add("environment variable name must be non-empty");
        }
        boolean printable = value.chars().allMatch(c -> c >= ' ' && c <= '~' && c != '=');
        if (!printable) {
            problems.add(
                    "a valid environment variable name must consist only of printable ASCII characters other than '='");
        }
        return problems;
    }

    /** Validates a key of a ConfigMap or Secret. */
    public static List<String> configMapKey(String value) {
        List<String> problems = validateLengthAndPattern(value, SUBDOMAIN_MAX, CONFIG_KEY_PATTERN);
        problems.addAll(validateDotSegments(value));
        return problems;
    }

    public static List<String> httpHeaderName(String value) {
        return validateLengthAndPattern(value, Integer.MAX_VALUE, HTTP_HEADER_NAME_PATTERN);
    }

    /** Validates a percentage such as {@code 93%}. */
    public static List<String> percent(String value) {
        return validateLengthAndPattern(value, Integer.MAX_VALUE, PERCENT_PATTERN);
    }

    /** Validates the name of a container port (RFC 6335). */
    public static List<String> portName(String value) {
        List<String> problems = new ArrayList<>();
        if (value.length() > MAX_PORT_NAME_LENGTH) {
            problems.add(maxLengthMessage(MAX_PORT_NAME_LENGTH));
        }
        if (!PORT_NAME_PATTERN.matcher(value).matches()) {
            problems.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        }
        if (value.chars().noneMatch(c -> c >= 'a' && c <= 'z')) {
            problems.add("must contain at least one letter (a-z)");
        }
        if (value.contains("--")) {
            problems.add("must not contain consecutive hyphens");
        }
        if (value.startsWith("-") || value.endsWith("-")) {
            problems.add("must not begin or end with a hyphen");
        }
        return problems;
    }

    /** Validates a name that must be a URL path segment, such as that of a Role. */
    public static List<String> pathSegment(String value) {
        return value.equals(".") || value.equals("..")
                ? List.of("may not be '" + value + "'")
                : pathSegmentPrefix(value);
    }

    /** Validates the prefix of a path segment, as given in {@code generateName}. */
    public static List<String> pathSegmentPrefix(String value) {
        List<String> problems = new ArrayList<>();
        for (String forbidden : List.of("/", "%")) {
            if (value.contains(forbidden)) {
                problems.add("may not contain '" + forbidden + "'");
            }
        }
        return problems;
    }

    /** Validates a port number. */
    public static List<String> portNumber(long value) {
        return value >= 1 && value <= 65535 ? List.of() : List.of("must be between 1 and 65535, inclusive");
    }

    /** Checks the length in bytes, although the message says characters. The message in {@link Labels} says bytes. */
    private static List<String> validateLengthAndPattern(String value, int max, NamePattern pattern) {
        List<String> problems = validateLength(value, max);
        if (!pattern.matches(value)) {
            problems.add(pattern.message());
        }
        return problems;
    }

    /** Returns a mutable list, which is empty if the value is short enough. */
    private static List<String> validateLength(String value, int max) {
        List<String> problems = new ArrayList<>();
        if (value.length() > max || value.getBytes(StandardCharsets.UTF_8).length > max) {
            problems.add(maxLengthMessage(max));
        }
        return problems;
    }

    private static String maxLengthMessage(int max) {
        return "must be no more than " + max + " characters";
    }

    private static List<String> validateDotSegments(String value) {
        if (value.equals(".") || value.equals("..")) {
            return List.of("must not be '" + value + "'");
        }
        return value.startsWith("..") ? List.of("must not start with '..'") : List.of();
    }
}
