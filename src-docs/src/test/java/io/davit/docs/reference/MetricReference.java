package io.davit.docs.reference;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import io.davit.generator.reference.MarkdownText;
import io.davit.registry.metrics.AuditMetrics;
import io.davit.registry.metrics.FlowControlMetrics;
import io.davit.registry.metrics.Metrics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/**
 * All metrics under their names in Prometheus. The API server has lists of its own. Meters of Micrometer exist only once they have something to show,
 * so they are read from the calls that register them.
 */
final class MetricReference {

    private static final Map<String, String> METER_TYPES_BY_FACTORY_CALL = Map.ofEntries(
            Map.entry("Counter.builder", "counter"),
            Map.entry("FunctionCounter.builder", "counter"),
            Map.entry("CounterSnapshot.builder", "counter"),
            Map.entry("Gauge.builder", "gauge"),
            Map.entry("MultiGauge.builder", "gauge"),
            Map.entry("GaugeSnapshot.builder", "gauge"),
            Map.entry("gauges.register", "gauge"),
            Map.entry("Timer.builder", "timer"),
            Map.entry("DistributionSummary.builder", "summary"),
            Map.entry("registry.counter", "counter"),
            Map.entry("meters.counter", "counter"),
            Map.entry("registry.timer", "timer"),
            Map.entry("meters.timer", "timer"),
            Map.entry("registry.summary", "summary"),
            Map.entry("meters.summary", "summary"));

    private MetricReference() {}

    static String render(List<SourceFile> sources) {
        Stream<List<String>> server = Stream.of(Metrics.ALL, FlowControlMetrics.ALL, AuditMetrics.ALL)
                .flatMap(List::stream)
                .distinct()
                .map(metric -> List.of(
                        MarkdownText.code(metric.name()),
                        metric.type(),
                        MarkdownText.escape(metric.help())
                                + (metric.labelNames().isEmpty()
                                        ? ""
                                        : " Labels: "
                                                + metric.labelNames().stream()
                                                        .map(MarkdownText::code)
                                                        .collect(Collectors.joining(", ")))))
                .sorted(Comparator.comparing(List::getFirst));
        Map<String, List<String>> others = new TreeMap<>();
        sources.stream()
                .flatMap(MetricReference::meterRows)
                .forEach(row -> others.merge(
                        row.getFirst(), row, (one, other) -> one.getLast().isEmpty() ? other : one));
        List<String> header = List.of("Metric", "Type", "Meaning");
        return "[Metrics and health](metrics.md) says how to collect them. A metric with labels appears when it first has a value.\n\n"
                + "## Requests to the API server\n\n" + MarkdownText.table(header, server)
                + "## Operators, controllers and stored objects\n\nA timer has the series `_count`, `_sum` and `_max`, and most have `_bucket`.\n\n"
                + MarkdownText.table(header, others.values().stream());
    }

    private static Stream<List<String>> meterRows(SourceFile source) {
        return SourceFile.findAll(source.unit(), MethodTree.class)
                .flatMap(method -> SourceFile.findAll(method, MethodInvocationTree.class)
                        .filter(call -> METER_TYPES_BY_FACTORY_CALL.containsKey(
                                call.getMethodSelect().toString()))
                        // An adapter asks another metric for its name, and declares none.
                        .filter(call -> !(nameExpression(method, call) instanceof MethodInvocationTree))
                        .flatMap(call ->
                                resolveBindings(source, method, call).map(names -> meterRow(method, call, names))));
    }

    /** What names stand for at the call: the file's constants, and where a parameter names the meter, the arguments of each caller. */
    private static Stream<Map<String, ExpressionTree>> resolveBindings(
            SourceFile source, MethodTree method, MethodInvocationTree call) {
        Map<String, ExpressionTree> constants = new HashMap<>();
        SourceFile.findAll(source.unit(), VariableTree.class)
                .filter(field ->
                        field.getModifiers().getFlags().contains(Modifier.STATIC) && field.getInitializer() != null)
                .forEach(field -> constants.put(field.getName().toString(), field.getInitializer()));
        List<String> parameters = method.getParameters().stream()
                .map(each -> each.getName().toString())
                .toList();
        if (SourceFile.findAll(nameExpression(method, call), IdentifierTree.class)
                .noneMatch(each -> parameters.contains(each.toString()))) {
            return Stream.of(constants);
        }
        return SourceFile.findAll(source.unit(), MethodInvocationTree.class)
                .filter(caller -> caller.getMethodSelect().toString().contentEquals(method.getName())
                        && caller.getArguments().size() == parameters.size())
                .map(caller -> {
                    Map<String, ExpressionTree> names = new HashMap<>(constants);
                    for (int i = 0; i < parameters.size(); i++) {
                        if (!(caller.getArguments().get(i) instanceof IdentifierTree same
                                && same.getName().contentEquals(parameters.get(i)))) {
                            names.put(parameters.get(i), caller.getArguments().get(i));
                        }
                    }
                    return names;
                });
    }

    private static List<String> meterRow(
            MethodTree method, MethodInvocationTree call, Map<String, ExpressionTree> names) {
        String start = call.getMethodSelect().toString();
        String type = Objects.requireNonNull(METER_TYPES_BY_FACTORY_CALL.get(start));
        String suffix = switch (type) {
            case "counter" -> "_total";
            case "timer" -> "_seconds";
            default ->
                findChainedArgument(method, call, "baseUnit")
                        .map(unit -> "_" + evaluate(unit, names))
                        .orElse("");
        };
        Optional<ExpressionTree> description = start.equals("gauges.register")
                ? Optional.of(call.getArguments().get(1))
                : findChainedArgument(method, call, "description").or(() -> findChainedArgument(method, call, "help"));
        return List.of(
                MarkdownText.code(evaluate(nameExpression(method, call), names).replace('.', '_') + suffix),
                type,
                description
                        .map(text -> MarkdownText.escape(evaluate(text, names)))
                        .orElse(""));
    }

    private static ExpressionTree nameExpression(MethodTree method, MethodInvocationTree call) {
        return call.getArguments().isEmpty()
                ? findChainedArgument(method, call, "name").orElseThrow()
                : call.getArguments().getFirst();
    }

    /** The argument of a later call on the builder. */
    private static Optional<ExpressionTree> findChainedArgument(
            MethodTree method, MethodInvocationTree builder, String step) {
        return SourceFile.findAll(method, MethodInvocationTree.class)
                .filter(call -> call.getMethodSelect() instanceof MemberSelectTree select
                        && select.getIdentifier().contentEquals(step)
                        && call.getArguments().size() == 1
                        && SourceFile.findAll(select, MethodInvocationTree.class)
                                .anyMatch(builder::equals))
                .<ExpressionTree>map(call -> call.getArguments().getFirst())
                .findFirst();
    }

    private static String evaluate(ExpressionTree expression, Map<String, ExpressionTree> names) {
        if (expression instanceof LiteralTree literal) {
            return String.valueOf(literal.getValue());
        }
        if (expression instanceof BinaryTree sum) {
            return evaluate(sum.getLeftOperand(), names) + evaluate(sum.getRightOperand(), names);
        }
        ExpressionTree named = names.get(expression.toString());
        if (named == null) {
            throw new IllegalStateException(
                    "a meter's name or description must be a literal or a constant of its file, not " + expression);
        }
        return evaluate(named, names);
    }
}
