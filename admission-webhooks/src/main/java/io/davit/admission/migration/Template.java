package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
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
 * be part of a text that has a syntax of its own, so it is replaced by a placeholder while that text is parsed.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/variables/">Variables</a>
 */
final class Template {

    private static final Pattern INNERMOST_VARIABLE_PATTERN =
            Pattern.compile("(?<!\\\\)\\{\\{((?:\\{[^{}]*+}|[^{}]++)*+)}}");
    private static final Pattern PLACEHOLDER_PATTERN = Pattern.compile("__variable(\\d+)__");
    private static final Pattern REFERENCE_PATTERN = Pattern.compile("(?<!\\\\)\\$\\(.[^ ]*\\)");

    private final VariableScope scope;
    private final List<Term> variables = new ArrayList<>();

    Template(VariableScope scope) {
        this.scope = scope;
    }

    /** Translates a value with variables at any depth. */
    static Term translate(JsonNode value, VariableScope scope) {
        Template template = new Template(scope);
        return translateTree(value, text -> template.translateMasked(template.maskVariables(text)));
    }

    static Term translate(String text, VariableScope scope) {
        return translate(StringNode.valueOf(text), scope);
    }

    /** Translates a value with a function for its strings. */
    static Term translateTree(JsonNode value, Function<String, Term> strings) {
        if (value.isArray()) {
            return Term.list(value.valueStream()
                    .map(each -> translateTree(each, strings))
                    .toList());
        }
        if (value.isObject()) {
            Term map = Term.map(value.propertyStream()
                    .map(each ->
                            Map.entry(strings.apply(each.getKey()).asText(), translateTree(each.getValue(), strings)))
                    .toList());
            Term constant = Term.constant(value);
            return map.cel().equals(constant.cel()) ? constant : map;
        }
        return value.isString() ? strings.apply(value.asString()) : Term.constant(value);
    }

    /** Returns the condition that all variables in the keys and values of a document can be substituted. */
    static String canSubstituteExpr(JsonNode document, VariableScope scope) {
        Template template = new Template(scope);
        translateTree(document, text -> Term.constant(template.maskVariables(text)));
        return template.validityExpr();
    }

    /** Concatenates the texts of scalars. */
    static Term join(List<Term> terms) {
        List<Term> parts = new ArrayList<>();
        for (Term each : terms) {
            Term part = each.asText();
            if (part.constantString() != null
                    && !parts.isEmpty()
                    && parts.getLast().constantString() != null) {
                parts.add(Term.constant(parts.removeLast().constantString() + part.constantString()));
            } else if (!"".equals(part.constantString())) {
                parts.add(part);
            }
        }
        if (parts.size() <= 1) {
            return (parts.isEmpty() ? Term.constant("") : parts.getFirst()).dependingOn(terms);
        }
        Kind kind = parts.stream().map(Term::kind).reduce(Kind.NAME, Kind::or);
        if (kind == Kind.LITERAL
                && parts.getFirst().constantString() instanceof String start
                && start.matches("[A-Za-z/].*")) {
            kind = Kind.NAME;
        }
        return Term.of(Cel.concat(parts.stream().map(Term::cel).toList()), kind).dependingOn(terms);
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
            Term term = new JmesPath(scope.forVariableSubstitution(), this)
                    .translate(next.group(1), null)
                    .withMissingAsError();
            masked = masked.substring(0, next.start()) + addPlaceholder(term) + masked.substring(next.end());
        }
        return masked.replace("\\{{", "{{").replace("\\$(", "$(");
    }

    String addPlaceholder(Term term) {
        variables.add(term);
        return "__variable" + (variables.size() - 1) + "__";
    }

    /** Returns the variables of a masked text. */
    List<Term> variablesIn(String masked) {
        return PLACEHOLDER_PATTERN
                .matcher(masked)
                .results()
                .map(this::resolvePlaceholder)
                .toList();
    }

    /** Translates a masked text. A variable that makes up the whole text keeps its type. */
    Term translateMasked(String masked) {
        Matcher matcher = PLACEHOLDER_PATTERN.matcher(masked);
        if (matcher.matches()) {
            return resolvePlaceholder(matcher);
        }
        List<Term> parts = new ArrayList<>();
        int end = 0;
        for (MatchResult each : matcher.reset().results().toList()) {
            parts.add(Term.constant(masked.substring(end, each.start())));
            parts.add(resolvePlaceholder(each));
            end = each.end();
        }
        parts.add(Term.constant(masked.substring(end)));
        return join(parts);
    }

    private Term resolvePlaceholder(MatchResult placeholder) {
        return variables.get(Integer.parseInt(placeholder.group(1)));
    }

    /** Returns the condition that all variables so far can be substituted. */
    String validityExpr() {
        return Cel.all(variables.stream().map(Term::validityExpr).toList());
    }
}
