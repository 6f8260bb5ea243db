package io.davit.apiserver.jwt;

import io.davit.cel.Budget;
import io.davit.model.configuration.Section;
import io.davit.model.error.FieldPath;
import io.davit.registry.request.Caller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Maps claims to a user, as configured by {@code claimMappings}. */
record UserMapping(
        ClaimMapping username, ClaimMapping groups, ClaimMapping uid, Map<String, AuthenticationExpression> extra) {

    private static final Pattern EXTRA_KEY_PATTERN = Pattern.compile("[a-z0-9]([-a-z0-9.]*[a-z0-9])?/[^%]+");
    private static final Pattern RESERVED_EXTRA_KEY_PATTERN =
            Pattern.compile("([^/]*\\.)?(kubernetes\\.io|k8s\\.io)/.*");

    static UserMapping read(Section section) {
        Section name = section.section("username");
        ClaimMapping username = ClaimMapping.read(name, true);
        if (!name.has("claim") && !name.has("expression")) {
            name.errors().required(name.path(), "claim or expression is required");
        }
        ClaimMapping groups = ClaimMapping.read(section.section("groups"), true);
        ClaimMapping uid = ClaimMapping.read(section.section("uid"), false);
        Map<String, AuthenticationExpression> extra = new LinkedHashMap<>();
        section.sections("extra").forEach(each -> readExtra(each, extra));
        section.end();
        return new UserMapping(username, groups, uid, extra);
    }

    private static void readExtra(Section section, Map<String, AuthenticationExpression> into) {
        String key = section.text("key");
        String source = section.text("valueExpression");
        section.end();
        FieldPath path = section.at("key");
        if (!EXTRA_KEY_PATTERN.matcher(key).matches()) {
            section.errors()
                    .invalid(path, key, "must be a domain-prefixed path in lower case (such as \"acme.io/foo\")");
        } else if (!key.equals(key.toLowerCase(Locale.ROOT))) {
            section.errors().invalid(path, key, "key must be lowercase");
        } else if (RESERVED_EXTRA_KEY_PATTERN.matcher(key).matches()) {
            section.errors()
                    .invalid(path, key, "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes use");
        } else if (into.containsKey(key)) {
            section.errors().duplicate(path, key);
        }
        if (source.isEmpty()) {
            section.errors().required(section.at("valueExpression"), "valueExpression is required");
            return;
        }
        AuthenticationExpression expression =
                AuthenticationExpression.compileMapping(source, section.at("valueExpression"), section.errors());
        if (expression != null) {
            into.putIfAbsent(key, expression);
        }
    }

    Caller toUser(JsonNode claims, Budget budget) {
        String name = username.mapToString(claims, budget);
        if (name.isEmpty()) {
            throw new InvalidTokenException("the user name is empty");
        }
        Map<String, List<String>> extraValues = new TreeMap<>();
        extra.forEach((key, expression) -> {
            List<String> values = expression.evaluateStrings(claims, budget);
            if (!values.isEmpty()) {
                extraValues.put(key, values);
            }
        });
        return new Caller(name, uid.mapToString(claims, budget), groups.mapToStrings(claims, budget), extraValues);
    }
}
