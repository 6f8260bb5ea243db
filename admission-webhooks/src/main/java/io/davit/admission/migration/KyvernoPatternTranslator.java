package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/**
 * Translates Kyverno's {@code pattern}.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/validate/#patterns">Patterns</a>
 */
final class KyvernoPatternTranslator {

    private final VariableTemplate template;

    /**
     * A value passes a pattern, is skipped because of a conditional anchor, or fails.
     *
     * @param admittedExpr a short form of "passed or skipped"
     */
    record MatchExpressions(String passedExpr, String skippedExpr, String admittedExpr) {

        static final MatchExpressions PASS = of(Cel.TRUE);
        static final MatchExpressions FAIL = of(Cel.FALSE);

        static MatchExpressions of(String passed) {
            return new MatchExpressions(passed, Cel.FALSE, passed);
        }

        static MatchExpressions skippedUnless(String condition) {
            return new MatchExpressions(condition, Cel.not(condition), Cel.TRUE);
        }

        /** The first part that does not pass decides. */
        MatchExpressions andThen(MatchExpressions next) {
            String continues = admittedExpr.equals(Cel.TRUE) ? Cel.TRUE : passedExpr;
            return new MatchExpressions(
                    Cel.all(passedExpr, next.passedExpr),
                    Cel.any(skippedExpr, Cel.all(continues, next.skippedExpr)),
                    next.admittedExpr.equals(Cel.TRUE)
                            ? admittedExpr
                            : Cel.any(skippedExpr, Cel.all(admittedExpr, next.admittedExpr)));
        }

        MatchExpressions onlyIfOrElse(String condition, MatchExpressions fallback) {
            return new MatchExpressions(
                    Cel.booleanConditional(condition, passedExpr, fallback.passedExpr),
                    Cel.booleanConditional(condition, skippedExpr, fallback.skippedExpr),
                    Cel.booleanConditional(condition, admittedExpr, fallback.admittedExpr));
        }
    }

    KyvernoPatternTranslator(VariableTemplate template) {
        this.template = template;
    }

    /** Matches a value that must be present. */
    MatchExpressions match(CelValue value, JsonNode pattern) {
        return match(value, pattern, "", MatchExpressions.FAIL);
    }

    /** A null fails a map or a list, and is zero to a scalar. */
    private MatchExpressions matchNull(JsonNode pattern) {
        return pattern.isContainer()
                ? MatchExpressions.FAIL
                : MatchExpressions.of(ScalarPatternTranslator.translate(CelValue.NULL, pattern, template));
    }

    /** An anchor tells a null value from a missing key. */
    private MatchExpressions matchIfExists(
            CelValue value, String exists, JsonNode pattern, String path, MatchExpressions fallback) {
        return exists.equals(value.hasValueExpr())
                ? match(value, pattern, path, fallback)
                : match(value.assumePresent().withValueIf(value.cel() + " != null"), pattern, path, matchNull(pattern))
                        .onlyIfOrElse(exists, fallback);
    }

    private MatchExpressions match(CelValue value, JsonNode pattern, String path, MatchExpressions ifAbsent) {
        if (value.hasValueExpr().equals(Cel.FALSE)) {
            return ifAbsent;
        }
        if (!pattern.isContainer()) {
            return MatchExpressions.of(value.testOrDefaultExpr(
                    each -> ScalarPatternTranslator.translate(each, pattern, template), ifAbsent.passedExpr));
        }
        Kind kind = pattern.isArray() ? Kind.LIST : Kind.MAP;
        if (value.kind() == Kind.ANY) {
            CelValue typed = value.assumePresent().narrowTo(kind);
            // The test of the type also excludes null.
            String existing = ifAbsent.equals(MatchExpressions.FAIL)
                    ? Cel.removeConjuncts(value.hasValueExpr(), value.cel() + " != null")
                    : value.hasValueExpr();
            return match(typed.assumePresent(), pattern, path, MatchExpressions.FAIL)
                    .onlyIfOrElse(typed.hasValueExpr(), MatchExpressions.FAIL)
                    .onlyIfOrElse(existing, ifAbsent);
        }
        if (value.kind() != kind) {
            return MatchExpressions.FAIL.onlyIfOrElse(value.hasValueExpr(), ifAbsent);
        }
        Function<CelValue, MatchExpressions> content =
                each -> pattern.isArray() ? matchList(each, pattern) : matchMap(each, pattern, path);
        // The test for presence is redundant if an empty value has the same result.
        return content.apply(CelValue.MISSING).equals(ifAbsent)
                ? content.apply(value)
                : content.apply(value.assumePresent()).onlyIfOrElse(value.hasValueExpr(), ifAbsent);
    }

    /** Only the first element of the pattern counts. The list is skipped if all of its elements are. */
    private MatchExpressions matchList(CelValue list, JsonNode pattern) {
        if (pattern.isEmpty() || pattern.path(0).isArray()) {
            throw new NotConvertibleException("a pattern has an empty or nested list");
        }
        if (list.hasValueExpr().equals(Cel.FALSE)) {
            return MatchExpressions.PASS;
        }
        if (!pattern.path(0).isContainer()) {
            return MatchExpressions.of(ScalarPatternTranslator.translate(list, pattern.path(0), template));
        }
        CelLoop loop = new CelLoop(list);
        MatchExpressions element = match(loop.element(), pattern.path(0));
        String admitted = loop.all(element.admittedExpr);
        String skipped = element.skippedExpr.equals(Cel.FALSE)
                ? Cel.FALSE
                : Cel.all(loop.exists(Cel.TRUE), loop.all(element.skippedExpr));
        return new MatchExpressions(Cel.all(admitted, Cel.not(skipped)), skipped, admitted);
    }

    private MatchExpressions matchMap(CelValue map, JsonNode pattern, String path) {
        boolean hasWildcardKeys = path.endsWith("/metadata/labels") || path.endsWith("/metadata/annotations");
        return evaluationOrder(pattern).reversed().stream()
                .map(key -> {
                    Anchor anchor = Anchor.parse(template.maskVariables(key));
                    CelValue name = template.translateMasked(anchor.field()).asText();
                    CelValue value = map.field(name);
                    String exists = value.shape().presence() == JsonShape.Presence.NULLABLE
                            ? map.hasKeyExpr(name)
                            : value.hasValueExpr();
                    if (hasWildcardKeys && Wildcards.mayContainWildcard(name)) {
                        return matchWildcardField(map, name, anchor, pattern.path(key));
                    }
                    return matchField(value, exists, anchor, pattern.path(key), path + "/" + anchor.field());
                })
                .reduce(MatchExpressions.PASS, (rest, first) -> first.andThen(rest));
    }

    /** Kyverno's order matters only if a part can be skipped. Otherwise the author's order is kept. */
    private static List<String> evaluationOrder(JsonNode pattern) {
        if (!Anchor.occursIn(pattern, Anchor.Type.CONDITIONAL) && !Anchor.occursIn(pattern, Anchor.Type.GLOBAL)) {
            return List.copyOf(pattern.propertyNames());
        }
        List<String> anchors = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (String key : new TreeSet<>(pattern.propertyNames())) {
            switch (Anchor.parse(key).type()) {
                case GLOBAL -> others.addFirst(key);
                case NONE -> others.add(Anchor.occursIn(pattern.path(key)) ? 0 : others.size(), key);
                default -> anchors.add(key);
            }
        }
        anchors.addAll(others);
        return anchors;
    }

    private MatchExpressions matchField(CelValue value, String exists, Anchor anchor, JsonNode pattern, String path) {
        return switch (anchor.type()) {
            case NONE ->
                pattern.asString("").equals("*")
                        ? MatchExpressions.of(value.hasValueExpr())
                        : match(value, pattern, path, matchNull(pattern));
            case EQUALITY -> matchIfExists(value, exists, pattern, path, MatchExpressions.PASS);
            case NEGATION -> MatchExpressions.of(Cel.not(exists));
            case CONDITIONAL ->
                MatchExpressions.skippedUnless(
                        matchIfExists(value, exists, pattern, path, MatchExpressions.FAIL).passedExpr);
            case GLOBAL ->
                MatchExpressions.skippedUnless(
                        matchIfExists(value, exists, pattern, path, MatchExpressions.PASS).passedExpr);
            case EXISTENCE -> {
                if (!pattern.isArray() || !pattern.valueStream().allMatch(JsonNode::isObject)) {
                    throw new NotConvertibleException("^(" + anchor.field() + ") must be a list of objects");
                }
                CelValue elements = value.narrowTo(Kind.LIST);
                yield MatchExpressions.of(elements.testOrDefaultExpr(
                        list -> Cel.all(pattern.valueStream()
                                .map(each -> CelLoop.anyOf(list, element -> match(element, each).passedExpr))
                                .toList()),
                        exists.equals(elements.hasValueExpr()) ? Cel.TRUE : Cel.not(exists)));
            }
            case ADD_IF_ABSENT ->
                throw new NotConvertibleException("+(" + anchor.field() + ") is not valid in a pattern");
        };
    }

    /** Kyverno tests one matching key at random. This tests all of them, and has the strictest of those results. */
    private MatchExpressions matchWildcardField(CelValue map, CelValue name, Anchor anchor, JsonNode pattern) {
        if (map.kind() == Kind.MAP) {
            map.shape().element().requireKnown("the key " + anchor.field());
        }
        CelLoop keys = CelLoop.overKeys(map);
        String selected = Wildcards.matchesExpr(keys.element(), name);
        MatchExpressions each =
                matchField(map.assumePresent().field(keys.element()).assumePresent(), Cel.TRUE, anchor, pattern, "");
        MatchExpressions none = matchField(CelValue.MISSING, Cel.FALSE, anchor, pattern, "");
        if (anchor.type() == Anchor.Type.CONDITIONAL || anchor.type() == Anchor.Type.GLOBAL) {
            return MatchExpressions.skippedUnless(Cel.any(
                    keys.exists(Cel.all(selected, each.passedExpr)),
                    Cel.all(none.passedExpr, Cel.not(keys.exists(selected)))));
        }
        return MatchExpressions.of(Cel.all(
                Cel.any(none.passedExpr, keys.exists(selected)), keys.all(Cel.implies(selected, each.passedExpr))));
    }
}
