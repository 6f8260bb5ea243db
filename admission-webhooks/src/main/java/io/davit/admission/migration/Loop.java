package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds CEL comprehensions over a list. Its variables get their names last, so that they never hide one another. */
final class Loop {

    private static final AtomicLong PLACEHOLDER_COUNTER = new AtomicLong();
    private static final Pattern PLURAL = Pattern.compile(
            "(?:\\.|[a-z](?=[A-Z]))([A-Za-z][a-z]*[a-hj-rt-z])(?<!ie|se)s(?:\\.orValue\\(\\$+\\))?\\)?$");
    private static final Set<String> RESERVED = Set.of(
            "namespace",
            "package",
            "function",
            "import",
            "loop",
            "var",
            "const",
            "type",
            "list",
            "map",
            "string",
            "object",
            "request");

    private final String items;
    private final String variable = "_element" + PLACEHOLDER_COUNTER.incrementAndGet() + "_";
    private final String index = "_index" + PLACEHOLDER_COUNTER.incrementAndGet() + "_";
    private final Term element;
    private final String preferredName;

    /** Iterates over a list, or not at all if it is null. */
    Loop(Term list) {
        items = list.orElse(Cel.EMPTY_LIST);
        Shape shape = list.shape().element();
        element = Term.of(variable, shape)
                .presentIf(shape.presence() == Shape.Presence.NULLABLE ? variable + " != null" : Cel.TRUE);
        Matcher plural = PLURAL.matcher(CelSyntax.maskNestedContent(list.cel()));
        String singular = plural.find() ? plural.group(1).toLowerCase(Locale.ROOT) : "item";
        preferredName = RESERVED.contains(singular) ? "item" : singular;
    }

    static Loop overKeys(Term map) {
        return new Loop(
                Term.of(map.orElse("{}"), Shape.listOf(Shape.of(map.shape().keyKind()))));
    }

    /** Returns the values of a map, sorted by key if the map is a lookup. */
    static Term values(Term map) {
        return Term.projection(
                Cel.call(map.orElse("{}"), "transformList", "key", "value", "value"),
                map.shape().element(),
                map.presentExpr());
    }

    /** Returns a list as it is, and any other value as a list of one. */
    static Term asList(Term value) {
        return switch (value.kind()) {
            case LIST -> value;
            case ANY ->
                Term.projection("[" + value.orElse("dyn([])") + "].flatten(1)", Shape.UNKNOWN, value.presentExpr());
            default -> Term.list(List.of(value.assumePresent())).presentIf(value.presentExpr());
        };
    }

    static String allOf(Term list, Function<Term, String> test) {
        Loop loop = new Loop(list);
        return singleElement(list).map(test).orElseGet(() -> loop.all(test.apply(loop.element)));
    }

    static String anyOf(Term list, Function<Term, String> test) {
        Loop loop = new Loop(list);
        return singleElement(list).map(test).orElseGet(() -> loop.exists(test.apply(loop.element)));
    }

    private static Optional<Term> singleElement(Term list) {
        return list.members()
                .filter(each -> each.size() == 1 && list.presentExpr().equals(Cel.TRUE))
                .map(List::getFirst);
    }

    String items() {
        return items;
    }

    Term element() {
        return element;
    }

    Term index() {
        return Term.of(index, Kind.NUMBER);
    }

    boolean iteratesOver(Term list) {
        return items.equals(list.cel()) || items.equals(list.orElse(Cel.EMPTY_LIST));
    }

    boolean isUsedBy(String expression) {
        return expression.contains(variable) || expression.contains(index);
    }

    private boolean isEmpty() {
        return items.equals(Cel.EMPTY_LIST) || items.equals("{}");
    }

    String all(String test) {
        return isEmpty() || test.equals(Cel.TRUE) ? Cel.TRUE : comprehension("all", "all", test);
    }

    String exists(String test) {
        if (isEmpty() || test.equals(Cel.FALSE)) {
            return Cel.FALSE;
        }
        return test.equals(Cel.TRUE) ? Cel.call(items, "size") + " > 0" : comprehension("exists", "exists", test);
    }

    String filter(String test) {
        return map(test, variable);
    }

    String map(String filter, String value) {
        if (isEmpty() || filter.equals(Cel.FALSE)) {
            return Cel.EMPTY_LIST;
        }
        if (value.equals(variable) && !filter.contains(index)) {
            return filter.equals(Cel.TRUE) ? items : comprehension("filter", "filter", filter);
        }
        return comprehension("map", "transformList", filter.equals(Cel.TRUE) ? value : filter + ", " + value);
    }

    private String comprehension(String macro, String macroWithIndex, String body) {
        String name = unusedName(preferredName, body);
        String position = unusedName("i", body);
        String named = body.replace(variable, name).replace(index, position);
        return body.contains(index)
                ? Cel.call(items, macroWithIndex, position, name, named)
                : Cel.call(items, macro, name, named);
    }

    private static String unusedName(String preferred, String body) {
        String name = preferred;
        for (int i = 2; CelSyntax.usesIdentifier(body, name); i++) {
            name = preferred + i;
        }
        return name;
    }
}
