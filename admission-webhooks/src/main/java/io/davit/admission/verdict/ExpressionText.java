package io.davit.admission.verdict;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The source of the expressions that decide a policy's result. It tells what the policy may read, not what it must. */
public record ExpressionText(String text) {

    private static final Pattern FIELD_PATTERN = Pattern.compile("[.?'\"](\\w+)");
    private static final Pattern PRESENCE_TEST_PATTERN = Pattern.compile("has\\([^()]*|[.\\[]\\?[^()\\s]*");
    private static final Pattern NAMESPACE_PATTERN = Pattern.compile("\\bnamespaceObject\\b(?!\\.metadata\\.name\\b)");

    public static ExpressionText of(ObjectNode policy) {
        return new ExpressionText(policy.path("spec").findValues("expression").stream()
                .map(each -> each.asString(""))
                .collect(Collectors.joining("\n")));
    }

    /** Returns whether any of the names occurs as a field or as a key. */
    boolean selectsAny(String... fields) {
        return FIELD_PATTERN.matcher(text).results().map(each -> each.group(1)).anyMatch(List.of(fields)::contains);
    }

    /** Returns whether a field occurs in {@code has()} or in an optional chain. */
    boolean testsPresenceOf(String field) {
        return PRESENCE_TEST_PATTERN
                .matcher(text)
                .results()
                .anyMatch(each -> new ExpressionText(each.group()).selectsAny(field));
    }

    /** Returns whether more than the name of the request's Namespace is read. */
    public boolean readsNamespace() {
        return NAMESPACE_PATTERN.matcher(text).find();
    }

    /** Returns whether the user's identity or permissions are read. */
    public boolean readsUser() {
        return selectsAny("userInfo") || text.contains("authorizer.");
    }
}
