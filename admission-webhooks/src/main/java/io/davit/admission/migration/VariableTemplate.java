package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Translates values that contain Kyverno's variables, which are JMESPath expressions in double braces. A variable can
 * be part of a string that has a syntax of its own, so it is replaced by a placeholder while that string is parsed.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/variables/">Variables</a>
 */
final class VariableTemplate {

    private static final Pattern INNERMOST_VARIABLE_PATTERN =
            Pattern.compile("(?<!\\\\)\\{\\{((?:\\{[^{}]*+}|[^{}]++)*+)}}");
    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("__variable(\\d+)__");
    private static final Pattern REFERENCE_PATTERN = Pattern.compile("(?<!\\\\)\\$\\(.[^ ]*\\)");

    private final VariableScope scope;
    private final List<CelValue> variables = new ArrayList<>();

    VariableTemplate(VariableScope scope) {
        this.scope = scope;
    }

    /** Translates a value with variables at any depth. */
    static CelValue translate(JsonNode value, VariableScope scope) {
        VariableTemplate template = new VariableTemplate(scope);
        return translateTree(value, text -> template.translateMasked(template.maskVariables(text)));
    }

    static CelValue translate(String text, VariableScope scope) {
        return translate(StringNode.valueOf(text), scope);
    }

    /** Translates a value with a function for its strings. */
    static CelValue translateTree(JsonNode value, Function<String, CelValue> strings) {
        if (value.isArray()) {
            return CelValue.list(value.valueStream()
                    .map(each -> translateTree(each, strings))
                    .toList());
        }
        if (value.isObject()) {
            CelValue map = CelValue.map(value.propertyStream()
                    .map(each ->
                            Map.entry(strings.apply(each.getKey()).asText(), translateTree(each.getValue(), strings)))
                    .toList());
            CelValue constant = CelValue.constant(value);
            return map.cel().equals(constant.cel()) ? constant : map;
        }
        return value.isString() ? strings.apply(value.asString()) : CelValue.constant(value);
    }

    /** Returns the condition that all variables in the keys and values of a document can be substituted. */
    static String canSubstituteExpr(JsonNode document, VariableScope scope) {
        VariableTemplate template = new VariableTemplate(scope);
        translateTree(document, text -> CelValue.constant(template.maskVariables(text)));
        return template.validityExpr();
    }

    /** Concatenates scalars as strings. */
    static CelValue join(List<CelValue> terms) {
        List<CelValue> parts = new ArrayList<>();
        for (CelValue each : terms) {
            CelValue part = each.asText();
            if (part.constantString() != null
                    && !parts.isEmpty()
                    && parts.getLast().constantString() != null) {
                parts.add(CelValue.constant(parts.removeLast().constantString() + part.constantString()));
            } else if (!"".equals(part.constantString())) {
                parts.add(part);
            }
        }
        if (parts.size() <= 1) {
            return (parts.isEmpty() ? CelValue.constant("") : parts.getFirst()).validIfAllValid(terms);
        }
        Kind kind = parts.stream().map(CelValue::kind).reduce(Kind.NAME, Kind::or);
        if (kind == Kind.LITERAL
                && parts.getFirst().constantString() instanceof String start
                && start.matches("[A-Za-z/].*")) {
            kind = Kind.NAME;
        }
        return CelValue.of(Cel.concat(parts.stream().map(CelValue::cel).toList()), kind)
                .validIfAllValid(terms);
    }

    /** Replaces each variable by a placeholder, which is an identifier. */
    String maskVariables(String text) {
        if (REFERENCE_PATTERN.matcher(text).find()
                || PLACEHOLDER_PATTERN.matcher(text).find()) {
            throw new NotConvertibleException(
                    "the reference in '" + PolicyDraft.toSingleLine(text) + "' is not supported; use a variable");
        }
        String masked = text;
        for (Matcher next = INNERMOST_VARIABLE_PATTERN.matcher(masked);
                next.find();
                next = INNERMOST_VARIABLE_PATTERN.matcher(masked)) {
            CelValue term = new JmesPath(scope.forVariableSubstitution(), this)
                    .translate(next.group(1), null)
                    .withMissingAsError();
            masked = masked.substring(0, next.start()) + addPlaceholder(term) + masked.substring(next.end());
        }
        return masked.replace("\\{{", "{{").replace("\\$(", "$(");
    }

    String addPlaceholder(CelValue term) {
        variables.add(term);
        return "__variable" + (variables.size() - 1) + "__";
    }

    /** Returns the variables whose placeholders occur in a masked string. */
    List<CelValue> variablesIn(String masked) {
        return PLACEHOLDER_PATTERN
                .matcher(masked)
                .results()
                .map(this::resolvePlaceholder)
                .toList();
    }

    /** Translates a masked string. A variable that makes up the whole string keeps its type. */
    CelValue translateMasked(String masked) {
        Matcher matcher = PLACEHOLDER_PATTERN.matcher(masked);
        if (matcher.matches()) {
            return resolvePlaceholder(matcher);
        }
        List<CelValue> parts = new ArrayList<>();
        int end = 0;
        for (MatchResult each : matcher.reset().results().toList()) {
            parts.add(CelValue.constant(masked.substring(end, each.start())));
            parts.add(resolvePlaceholder(each));
            end = each.end();
        }
        parts.add(CelValue.constant(masked.substring(end)));
        return join(parts);
    }

    private CelValue resolvePlaceholder(MatchResult placeholder) {
        return variables.get(Integer.parseInt(placeholder.group(1)));
    }

    /** Returns the condition that all variables so far can be substituted. */
    String validityExpr() {
        return Cel.all(variables.stream().map(CelValue::validityExpr).toList());
    }
}
