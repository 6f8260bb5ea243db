package io.davit.operator.runtime.reconcile.dependent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the lists in a workload's spec the order that they have in the live object, unless that would change their
 * meaning. {@code Map.of} and {@code Set.of} iterate in another order in each JVM, and a new order restarts all pods.
 *
 * <p>Sorting would be simpler, but would restart the pods of every existing workload once.
 */
final class ListOrder {

    /**
     * @param identity finds an element in the live list, to which the API server has added defaults
     * @param precedes whether the first of two elements of the desired list must stay before the second
     */
    private record Rule(Function<JsonNode, String> identity, Precedence precedes) {}

    private interface Precedence {
        boolean test(JsonNode list, int first, int second);

        static Precedence between(BiPredicate<JsonNode, JsonNode> conflict) {
            return (list, first, second) -> conflict.test(list.get(first), list.get(second))
                    || conflict.test(list.get(second), list.get(first));
        }
    }

    private static final Precedence NEVER = (list, first, second) -> false;
    private static final Precedence ALWAYS = (list, first, second) -> true;
    private static final Rule UNORDERED = new Rule(ListOrder::contentOf, NEVER);
    private static final Rule NAMED = new Rule(fields("/name"), NEVER);

    /** By field name. All other lists, such as {@code args}, stay as the method has returned them. */
    private static final Map<String, Rule> RULES = Map.ofEntries(
            Map.entry("initContainers", new Rule(fields("/name"), ALWAYS)),
            Map.entry("containers", new Rule(fields("/name"), ListOrder::mustStartBefore)),
            Map.entry("env", new Rule(fields("/name"), Precedence.between(ListOrder::dependsOnVariable))),
            Map.entry("envFrom", new Rule(ListOrder::contentOf, Precedence.between(ListOrder::mayShareVariables))),
            Map.entry("volumeMounts", new Rule(fields("/mountPath"), Precedence.between(ListOrder::isMountedWithin))),
            Map.entry("hostAliases", new Rule(fields("/ip"), Precedence.between(ListOrder::sharesHostname))),
            Map.entry("httpHeaders", new Rule(fields("/name"), Precedence.between(ListOrder::hasSameName))),
            Map.entry("sources", new Rule(ListOrder::projectedSourceOf, Precedence.between(ListOrder::mayShareFiles))),
            Map.entry("ports", new Rule(ListOrder::portOf, NEVER)),
            Map.entry("items", new Rule(fields("/path"), NEVER)),
            Map.entry("volumeClaimTemplates", new Rule(fields("/metadata/name"), NEVER)),
            Map.entry("volumes", NAMED),
            Map.entry("volumeDevices", NAMED),
            Map.entry("imagePullSecrets", NAMED),
            Map.entry("resourceClaims", NAMED),
            Map.entry("claims", NAMED),
            Map.entry("schedulingGates", NAMED),
            Map.entry("sysctls", NAMED),
            Map.entry("accessModes", UNORDERED),
            Map.entry("add", UNORDERED),
            Map.entry("drop", UNORDERED),
            Map.entry("supplementalGroups", UNORDERED),
            Map.entry("readinessGates", UNORDERED),
            Map.entry("resizePolicy", UNORDERED),
            Map.entry("tolerations", new Rule(ListOrder::contentOf, Precedence.between(ListOrder::limitsSameTaint))),
            Map.entry("topologySpreadConstraints", UNORDERED),
            Map.entry("requiredDuringSchedulingIgnoredDuringExecution", UNORDERED),
            Map.entry("preferredDuringSchedulingIgnoredDuringExecution", UNORDERED),
            Map.entry("nodeSelectorTerms", UNORDERED),
            Map.entry("matchExpressions", UNORDERED),
            Map.entry("matchFields", UNORDERED),
            Map.entry("matchLabelKeys", UNORDERED),
            Map.entry("mismatchLabelKeys", UNORDERED),
            Map.entry("namespaces", UNORDERED),
            Map.entry("values", UNORDERED));

    private ListOrder() {}

    /** Changes the desired spec in place, and returns whether there was anything to change. */
    static boolean align(JsonNode desired, JsonNode live) {
        boolean changed = false;
        if (desired instanceof ObjectNode object && live.isObject()) {
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                JsonNode existing = live.path(field.getKey());
                changed |= field.getValue() instanceof ArrayNode list && RULES.get(field.getKey()) instanceof Rule rule
                        ? align(list, existing, rule)
                        : align(field.getValue(), existing);
            }
        }
        return changed;
    }

    private static boolean align(ArrayNode desired, JsonNode live, Rule rule) {
        List<String> unmatched =
                live.valueStream().map(rule.identity()).collect(Collectors.toCollection(ArrayList::new));
        int[] positions = new int[desired.size()];
        boolean changed = false;
        for (int i = 0; i < positions.length; i++) {
            positions[i] = unmatched.indexOf(rule.identity().apply(desired.get(i)));
            if (positions[i] >= 0) {
                unmatched.set(positions[i], "\0");
                changed |= align(desired.get(i), live.get(positions[i]));
            }
        }
        if (!isHarmlessReordering(desired, positions, rule)) {
            return changed;
        }
        List<JsonNode> reordered = IntStream.range(0, positions.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> positions[i]))
                .map(desired::get)
                .toList();
        desired.removeAll().addAll(reordered);
        return true;
    }

    /** A list with a new element restarts the pods in any order. */
    private static boolean isHarmlessReordering(ArrayNode desired, int[] positions, Rule rule) {
        boolean differs = false;
        for (int first = 0; first < positions.length; first++) {
            if (positions[first] < 0) {
                return false;
            }
            for (int second = first + 1; second < positions.length; second++) {
                if (positions[first] > positions[second]) {
                    if (rule.precedes().test(desired, first, second)) {
                        return false;
                    }
                    differs = true;
                }
            }
        }
        return differs;
    }

    private static Function<JsonNode, String> fields(String... pointers) {
        return element ->
                Stream.of(pointers).map(each -> element.at(each).asText()).collect(Collectors.joining("/"));
    }

    private static String portOf(JsonNode port) {
        return port.path("containerPort").asText() + "/" + port.path("protocol").asText("TCP");
    }

    private static String projectedSourceOf(JsonNode source) {
        return source.propertyStream()
                .map(each -> each.getKey() + "/" + fields("/name", "/path").apply(each.getValue()))
                .collect(Collectors.joining());
    }

    /** Ignores the order within the element, and the empty values that the API server omits. */
    private static String contentOf(JsonNode value) {
        Stream<String> parts = value.isObject()
                ? value.propertyStream()
                        .flatMap(each -> Stream.of(contentOf(each.getValue()))
                                .filter(content -> !content.isEmpty())
                                .map(content -> each.getKey() + "=(" + content + ")"))
                : value.valueStream().map(each -> "(" + contentOf(each) + ")");
        return value.isContainerNode() ? parts.sorted().collect(Collectors.joining()) : value.asText("");
    }

    /** The first container is kubectl's default, and a {@code postStart} hook delays those that follow. */
    private static boolean mustStartBefore(JsonNode containers, int first, int second) {
        return first == 0
                || containers.get(first).path("lifecycle").has("postStart")
                || containers.get(second).path("lifecycle").has("postStart");
    }

    /** {@code $(NAME)} is expanded only if that variable comes earlier, and the last of two with one name wins. */
    private static boolean dependsOnVariable(JsonNode variable, JsonNode other) {
        return variable.path("name").equals(other.path("name"))
                || variable.path("value")
                        .asText()
                        .contains("$(" + other.path("name").asText() + ")");
    }

    private static boolean mayShareVariables(JsonNode source, JsonNode other) {
        return source.path("prefix").asText().startsWith(other.path("prefix").asText());
    }

    private static boolean isMountedWithin(JsonNode mount, JsonNode other) {
        String parent = other.path("mountPath").asText();
        return mount.path("mountPath").asText().startsWith(parent.endsWith("/") ? parent : parent + "/");
    }

    private static boolean sharesHostname(JsonNode alias, JsonNode other) {
        return alias.path("ip").equals(other.path("ip"))
                || alias.path("hostnames")
                        .valueStream()
                        .anyMatch(name -> other.path("hostnames").valueStream().anyMatch(name::equals));
    }

    private static boolean hasSameName(JsonNode header, JsonNode other) {
        return header.path("name").asText().equalsIgnoreCase(other.path("name").asText());
    }

    /** A source that names no paths may overwrite any file of an earlier one. */
    private static boolean mayShareFiles(JsonNode source, JsonNode other) {
        List<String> paths = source.findValuesAsText("path");
        return paths.isEmpty() || other.findValuesAsText("path").stream().anyMatch(paths::contains);
    }

    /** The first toleration that matches a taint decides when the pod is evicted. */
    private static boolean limitsSameTaint(JsonNode toleration, JsonNode other) {
        String key = toleration.path("key").asText();
        return (key.isEmpty() || key.equals(other.path("key").asText()))
                && toleration.path("tolerationSeconds").asLong(-1)
                        != other.path("tolerationSeconds").asLong(-1);
    }
}
