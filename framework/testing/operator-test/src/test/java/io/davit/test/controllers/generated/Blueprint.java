package io.davit.test.controllers.generated;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A generated operator.
 *
 * @param attribute those of {@code @Operator}, or empty
 * @param replicas the number in its larger specs
 */
record Blueprint(String attribute, List<Method> methods, int replicas) {

    static final String CLASS_NAME = "Samples";

    private static final ObjectMapper MAPPER = new ObjectMapper();

    String toJava() {
        return """
                @Operator%s
                public class %s {
                    public Bodies bodies;
                %s}""".formatted(
                        attribute.isEmpty() ? "" : "(" + attribute + ")",
                        CLASS_NAME,
                        methods.stream().map(Method::toJava).collect(Collectors.joining()));
    }

    /** Returns a later release, whose additional Secret must survive a rollback. */
    Blueprint withLaterComponents() {
        Method key = new Method(
                "later", Form.PASSWORD, List.of(), "", List.of(new Method.Parameter("Optional<Secret>", "later")));
        Method placed = findTargetMethod().map(key::in).orElse(key);
        return new Blueprint(
                attribute, Stream.concat(methods.stream(), Stream.of(placed)).toList(), replicas);
    }

    Optional<String> findTargetMethod() {
        return methods.stream()
                .filter(it -> it.form() == Form.TARGET_CLUSTER)
                .map(Method::name)
                .findFirst();
    }

    /** Returns the edits that keep this operator from becoming ready. */
    List<ObjectNode> mistakes() {
        List<ObjectNode> mistakes = new ArrayList<>();
        for (Method method : methods) {
            boolean awaited = !method.attributes().contains("awaited = false");
            if (method.form().runsPods() && awaited) {
                mistakes.add(patch(Map.of("badImage", method.name(), "version", "9")));
            }
            if (method.form().runsPods() || method.form() == Form.CONFIG_MAP || method.form() == Form.CHECK) {
                mistakes.add(patch(Map.of("typo", method.name())));
            }
        }
        // A tour has the first mistake, and the last two. The second to last is that of a check, if there is one.
        methods.stream()
                .filter(method -> method.form().isGuarded())
                .findFirst()
                .map(method -> patch(Map.of("typo", method.name())))
                .filter(mistakes::remove)
                .ifPresent(mistakes::add);
        mistakes.add(mistakes.size() / 2, patch(Map.of("typo", Sample.Spec.UNREADABLE)));
        return mistakes;
    }

    /** Returns the operators that lack one attribute, replica, method or parameter. The build may reject some of them. */
    List<Blueprint> simpler() {
        List<Blueprint> simpler = new ArrayList<>();
        if (!attribute.isEmpty()) {
            simpler.add(new Blueprint("", methods, replicas));
        }
        if (replicas > 2) {
            simpler.add(new Blueprint(attribute, methods, 2));
        }
        methods.reversed().forEach(method -> simpler.add(without(method.name())));
        for (Method method : methods) {
            for (Method.Parameter parameter : method.parameters()) {
                if (methods.stream().anyMatch(it -> it.name().equals(parameter.name()) && !it.equals(method))) {
                    simpler.add(replacing(method, method.withParameters(minus(method.parameters(), parameter))));
                }
            }
        }
        return simpler;
    }

    private Blueprint without(String name) {
        Method removed = methods.stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
        // Without its guard, a method would have objects that Kubernetes cannot roll back.
        String gone = removed.form() == Form.GUARD || removed.form() == Form.CLEANUP ? removed.target() : name;
        return new Blueprint(
                attribute,
                methods.stream()
                        .filter(method ->
                                !method.name().equals(gone) && !method.target().equals(gone))
                        .map(method -> method.withParameters(method.parameters().stream()
                                .filter(it -> !it.name().equals(gone))
                                .toList()))
                        .filter(method -> method.form() != Form.READINESS
                                || !method.parameters().isEmpty())
                        .toList(),
                replicas);
    }

    private Blueprint replacing(Method old, Method replacement) {
        return new Blueprint(
                attribute,
                methods.stream().map(it -> it.equals(old) ? replacement : it).toList(),
                replicas);
    }

    private static <T> List<T> minus(List<T> values, T value) {
        return values.stream().filter(it -> !it.equals(value)).toList();
    }

    private static ObjectNode patch(Map<String, String> fields) {
        return MAPPER.valueToTree(Map.of("spec", new TreeMap<>(fields)));
    }
}
