package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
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
final class ObjectPattern {

    private final Template template;

    /**
     * A value passes a pattern, is skipped because of a conditional anchor, or fails.
     *
     * @param admittedExpr a short form of "passed or skipped"
     */
    record Match(String passedExpr, String skippedExpr, String admittedExpr) {

        static final Match PASS = of(Cel.TRUE);
        static final Match FAIL = of(Cel.FALSE);

        static Match of(String passed) {
            return new Match(passed, Cel.FALSE, passed);
        }

        static Match skippedUnless(String condition) {
            return new Match(condition, Cel.not(condition), Cel.TRUE);
        }

        /** The first part that does not pass decides. */
        Match andThen(Match next) {
            String continues = admittedExpr.equals(Cel.TRUE) ? Cel.TRUE : passedExpr;
            return new Match(
                    Cel.all(passedExpr, next.passedExpr),
                    Cel.any(skippedExpr, Cel.all(continues, next.skippedExpr)),
                    next.admittedExpr.equals(Cel.TRUE)
                            ? admittedExpr
                            : Cel.any(skippedExpr, Cel.all(admittedExpr, next.admittedExpr)));
        }

        Match onlyIfOrElse(String condition, Match fallback) {
            return new Match(
                    Cel.booleanConditional(condition, passedExpr, fallback.passedExpr),
                    Cel.booleanConditional(condition, skippedExpr, fallback.skippedExpr),
                    Cel.booleanConditional(condition, admittedExpr, fallback.admittedExpr));
        }
    }

    ObjectPattern(Template template) {
        this.template = template;
    }

    /** Matches a value that must be present. */
    Match match(Term value, JsonNode pattern) {
        return match(value, pattern, "", Match.FAIL);
    }

    /** A null fails a map or a list, and is zero to a scalar. */
    private Match matchNull(JsonNode pattern) {
        return pattern.isContainer() ? Match.FAIL : Match.of(ScalarPattern.translate(Term.NULL, pattern, template));
    }

    /** An anchor tells a null value from a missing key. */
    private Match matchIfExists(Term value, String exists, JsonNode pattern, String path, Match fallback) {
        return exists.equals(value.presentExpr())
                ? match(value, pattern, path, fallback)
                : match(value.assumePresent().presentIf(value.cel() + " != null"), pattern, path, matchNull(pattern))
                        .onlyIfOrElse(exists, fallback);
    }

    private Match match(Term value, JsonNode pattern, String path, Match ifAbsent) {
        if (value.presentExpr().equals(Cel.FALSE)) {
            return ifAbsent;
        }
        if (!pattern.isContainer()) {
            return Match.of(
                    value.testExpr(each -> ScalarPattern.translate(each, pattern, template), ifAbsent.passedExpr));
        }
        Kind kind = pattern.isArray() ? Kind.LIST : Kind.MAP;
        if (value.kind() == Kind.ANY) {
            Term typed = value.assumePresent().narrowTo(kind);
            // The test of the type also excludes null.
            String existing = ifAbsent.equals(Match.FAIL)
                    ? Cel.withoutOperands(value.presentExpr(), value.cel() + " != null")
                    : value.presentExpr();
            return match(typed.assumePresent(), pattern, path, Match.FAIL)
                    .onlyIfOrElse(typed.presentExpr(), Match.FAIL)
                    .onlyIfOrElse(existing, ifAbsent);
        }
        if (value.kind() != kind) {
            return Match.FAIL.onlyIfOrElse(value.presentExpr(), ifAbsent);
        }
        Function<Term, Match> content =
                each -> pattern.isArray() ? matchList(each, pattern) : matchMap(each, pattern, path);
        // The test for presence is redundant if an empty value has the same result.
        return content.apply(Term.MISSING).equals(ifAbsent)
                ? content.apply(value)
                : content.apply(value.assumePresent()).onlyIfOrElse(value.presentExpr(), ifAbsent);
    }

    /** Only the first element of the pattern counts. The list is skipped if all of its elements are. */
    private Match matchList(Term list, JsonNode pattern) {
        if (pattern.isEmpty() || pattern.path(0).isArray()) {
            throw new NotConvertibleException("a pattern has an empty or nested list");
        }
        if (list.presentExpr().equals(Cel.FALSE)) {
            return Match.PASS;
        }
        if (!pattern.path(0).isContainer()) {
            return Match.of(ScalarPattern.translate(list, pattern.path(0), template));
        }
        CelLoop loop = new CelLoop(list);
        Match element = match(loop.element(), pattern.path(0));
        String admitted = loop.all(element.admittedExpr);
        String skipped = element.skippedExpr.equals(Cel.FALSE)
                ? Cel.FALSE
                : Cel.all(loop.exists(Cel.TRUE), loop.all(element.skippedExpr));
        return new Match(Cel.all(admitted, Cel.not(skipped)), skipped, admitted);
    }

    private Match matchMap(Term map, JsonNode pattern, String path) {
        boolean hasWildcardKeys = path.endsWith("/metadata/labels") || path.endsWith("/metadata/annotations");
        return evaluationOrder(pattern).reversed().stream()
                .map(key -> {
                    Anchor anchor = Anchor.parse(template.maskVariables(key));
                    Term name = template.translateMasked(anchor.field()).asText();
                    Term value = map.field(name);
                    String exists = value.shape().presence() == Shape.Presence.NULLABLE
                            ? map.hasKeyExpr(name)
                            : value.presentExpr();
                    if (hasWildcardKeys && Wildcards.canOccurIn(name)) {
                        return matchWildcardField(map, name, anchor, pattern.path(key));
                    }
                    return matchField(value, exists, anchor, pattern.path(key), path + "/" + anchor.field());
                })
                .reduce(Match.PASS, (rest, first) -> first.andThen(rest));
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

    private Match matchField(Term value, String exists, Anchor anchor, JsonNode pattern, String path) {
        return switch (anchor.type()) {
            case NONE ->
                pattern.asString("").equals("*")
                        ? Match.of(value.presentExpr())
                        : match(value, pattern, path, matchNull(pattern));
            case EQUALITY -> matchIfExists(value, exists, pattern, path, Match.PASS);
            case NEGATION -> Match.of(Cel.not(exists));
            case CONDITIONAL -> Match.skippedUnless(matchIfExists(value, exists, pattern, path, Match.FAIL).passedExpr);
            case GLOBAL -> Match.skippedUnless(matchIfExists(value, exists, pattern, path, Match.PASS).passedExpr);
            case EXISTENCE -> {
                if (!pattern.isArray() || !pattern.valueStream().allMatch(JsonNode::isObject)) {
                    throw new NotConvertibleException("^(" + anchor.field() + ") must be a list of objects");
                }
                Term elements = value.narrowTo(Kind.LIST);
                yield Match.of(elements.testExpr(
                        list -> Cel.all(pattern.valueStream()
                                .map(each -> CelLoop.anyOf(list, element -> match(element, each).passedExpr))
                                .toList()),
                        exists.equals(elements.presentExpr()) ? Cel.TRUE : Cel.not(exists)));
            }
            case ADD_IF_ABSENT ->
                throw new NotConvertibleException("+(" + anchor.field() + ") is not valid in a pattern");
        };
    }

    /** Kyverno tests one matching key at random. This tests all of them, and has the strictest of those results. */
    private Match matchWildcardField(Term map, Term name, Anchor anchor, JsonNode pattern) {
        if (map.kind() == Kind.MAP) {
            map.shape().element().requireKnown("the key " + anchor.field());
        }
        CelLoop keys = CelLoop.overKeys(map);
        String selected = Wildcards.matchesExpr(keys.element(), name);
        Match each =
                matchField(map.assumePresent().field(keys.element()).assumePresent(), Cel.TRUE, anchor, pattern, "");
        Match none = matchField(Term.MISSING, Cel.FALSE, anchor, pattern, "");
        if (anchor.type() == Anchor.Type.CONDITIONAL || anchor.type() == Anchor.Type.GLOBAL) {
            return Match.skippedUnless(Cel.any(
                    keys.exists(Cel.all(selected, each.passedExpr)),
                    Cel.all(none.passedExpr, Cel.not(keys.exists(selected)))));
        }
        return Match.of(Cel.all(
                Cel.any(none.passedExpr, keys.exists(selected)), keys.all(Cel.implies(selected, each.passedExpr))));
    }
}
