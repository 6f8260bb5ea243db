package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds CEL comprehensions over a list. Its variables get their names last, so that they never hide one another. */
final class CelLoop {

    private static final AtomicLong PLACEHOLDER_COUNTER = new AtomicLong();
    private static final Pattern PLURAL_NAME_PATTERN = Pattern.compile(
            "(?:\\.|[a-z](?=[A-Z]))([A-Za-z][a-z]*[a-hj-rt-z])(?<!ie|se)s(?:\\.orValue\\(\\$+\\))?\\)?$");
    private static final Set<String> RESERVED_NAMES = Set.of(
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

    private final String itemsExpr;
    private final String elementPlaceholder = "_element" + PLACEHOLDER_COUNTER.incrementAndGet() + "_";
    private final String indexPlaceholder = "_index" + PLACEHOLDER_COUNTER.incrementAndGet() + "_";
    private final CelValue element;
    private final String preferredName;

    /** Iterates over a list, or not at all if it is null. */
    CelLoop(CelValue list) {
        itemsExpr = list.orElse(Cel.EMPTY_LIST);
        JsonShape shape = list.shape().element();
        element = CelValue.of(elementPlaceholder, shape)
                .withValueIf(
                        shape.presence() == JsonShape.Presence.NULLABLE ? elementPlaceholder + " != null" : Cel.TRUE);
        Matcher plural = PLURAL_NAME_PATTERN.matcher(CelSyntax.maskNestedContent(list.cel()));
        String singular = plural.find() ? plural.group(1).toLowerCase(Locale.ROOT) : "item";
        preferredName = RESERVED_NAMES.contains(singular) ? "item" : singular;
    }

    static CelLoop overKeys(CelValue map) {
        return new CelLoop(CelValue.of(
                map.orElse("{}"), JsonShape.listOf(JsonShape.of(map.shape().keyKind()))));
    }

    /** Returns the values of a map, sorted by key if the map is a lookup. */
    static CelValue values(CelValue map) {
        return CelValue.projection(
                Cel.call(map.orElse("{}"), "transformList", "key", "value", "value"),
                map.shape().element(),
                map.hasValueExpr());
    }

    /** Returns a list as it is, and any other value as a list of one. */
    static CelValue asList(CelValue value) {
        return switch (value.kind()) {
            case LIST -> value;
            case ANY ->
                CelValue.projection(
                        "[" + value.orElse("dyn([])") + "].flatten(1)", JsonShape.UNKNOWN, value.hasValueExpr());
            default -> CelValue.list(List.of(value.assumePresent())).withValueIf(value.hasValueExpr());
        };
    }

    static String allOf(CelValue list, Function<CelValue, String> test) {
        CelLoop loop = new CelLoop(list);
        return singleElement(list).map(test).orElseGet(() -> loop.all(test.apply(loop.element)));
    }

    static String anyOf(CelValue list, Function<CelValue, String> test) {
        CelLoop loop = new CelLoop(list);
        return singleElement(list).map(test).orElseGet(() -> loop.exists(test.apply(loop.element)));
    }

    private static Optional<CelValue> singleElement(CelValue list) {
        return list.listElements()
                .filter(each -> each.size() == 1 && list.hasValueExpr().equals(Cel.TRUE))
                .map(List::getFirst);
    }

    String itemsExpr() {
        return itemsExpr;
    }

    CelValue element() {
        return element;
    }

    CelValue index() {
        return CelValue.of(indexPlaceholder, Kind.NUMBER);
    }

    boolean iteratesOver(CelValue list) {
        return itemsExpr.equals(list.cel()) || itemsExpr.equals(list.orElse(Cel.EMPTY_LIST));
    }

    boolean isUsedBy(String expression) {
        return expression.contains(elementPlaceholder) || expression.contains(indexPlaceholder);
    }

    private boolean isEmpty() {
        return itemsExpr.equals(Cel.EMPTY_LIST) || itemsExpr.equals("{}");
    }

    String all(String test) {
        return isEmpty() || test.equals(Cel.TRUE) ? Cel.TRUE : buildComprehension("all", "all", test);
    }

    String exists(String test) {
        if (isEmpty() || test.equals(Cel.FALSE)) {
            return Cel.FALSE;
        }
        return test.equals(Cel.TRUE)
                ? Cel.call(itemsExpr, "size") + " > 0"
                : buildComprehension("exists", "exists", test);
    }

    String filter(String test) {
        return map(test, elementPlaceholder);
    }

    String map(String filter, String value) {
        if (isEmpty() || filter.equals(Cel.FALSE)) {
            return Cel.EMPTY_LIST;
        }
        if (value.equals(elementPlaceholder) && !filter.contains(indexPlaceholder)) {
            return filter.equals(Cel.TRUE) ? itemsExpr : buildComprehension("filter", "filter", filter);
        }
        return buildComprehension("map", "transformList", filter.equals(Cel.TRUE) ? value : filter + ", " + value);
    }

    private String buildComprehension(String macro, String macroWithIndex, String body) {
        String name = findUnusedName(preferredName, body);
        String position = findUnusedName("i", body);
        String named = body.replace(elementPlaceholder, name).replace(indexPlaceholder, position);
        return body.contains(indexPlaceholder)
                ? Cel.call(itemsExpr, macroWithIndex, position, name, named)
                : Cel.call(itemsExpr, macro, name, named);
    }

    private static String findUnusedName(String preferred, String body) {
        String name = preferred;
        for (int i = 2; CelSyntax.usesIdentifier(body, name); i++) {
            name = preferred + i;
        }
        return name;
    }
}
