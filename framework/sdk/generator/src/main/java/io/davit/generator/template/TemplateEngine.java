package io.davit.generator.template;

import io.davit.generator.template.Syntax.Action;
import io.davit.generator.template.Syntax.Block;
import io.davit.generator.template.Syntax.Field;
import io.davit.generator.template.Syntax.Function;
import io.davit.generator.template.Syntax.Literal;
import io.davit.generator.template.Syntax.Node;
import io.davit.generator.template.Syntax.Operand;
import io.davit.generator.template.Syntax.Pipeline;
import io.davit.generator.template.Syntax.Text;
import io.davit.generator.template.Syntax.Variable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Evaluates a set of Go templates that can include each other. */
final class TemplateEngine {

    private static final int MAX_INCLUDE_DEPTH = 100;

    private final Map<String, List<Node>> templatesByName = new HashMap<>();
    private int includeDepth;

    /** The variables of a block. The cursor is the variable {@code .}. */
    private record Scope(@Nullable Scope outer, Map<String, @Nullable Object> variables) {

        Scope(@Nullable Scope outer) {
            this(outer, new HashMap<>());
        }

        Map<String, @Nullable Object> findDeclaringScope(String name) {
            if (variables.containsKey(name)) {
                return variables;
            }
            if (outer == null) {
                throw new TemplateException("undefined variable " + name);
            }
            return outer.findDeclaringScope(name);
        }
    }

    void add(String name, String source) {
        templatesByName.put(name, TemplateParser.parse(source, templatesByName));
    }

    String render(String name, @Nullable Object data) {
        List<Node> nodes = templatesByName.get(name);
        if (nodes == null) {
            throw new TemplateException("no template is named " + name);
        }
        return render(nodes, data);
    }

    private String render(List<Node> nodes, @Nullable Object data) {
        if (++includeDepth > MAX_INCLUDE_DEPTH) {
            throw new TemplateException("the templates include each other endlessly");
        }
        Scope scope = new Scope(null);
        scope.variables().put(".", data);
        scope.variables().put("$", data);
        StringBuilder out = new StringBuilder();
        write(nodes, scope, out);
        includeDepth--;
        return out.toString();
    }

    private void write(List<Node> nodes, Scope scope, StringBuilder out) {
        for (Node node : nodes) {
            switch (node) {
                case Text(String text) -> out.append(text);
                case Action(Pipeline pipeline) -> {
                    Object value = evaluate(pipeline, scope);
                    if (pipeline.variables().isEmpty()) {
                        out.append(Arguments.asString(value));
                    }
                    assign(pipeline, value, scope);
                }
                case Block block -> write(block, new Scope(scope), out);
            }
        }
    }

    private void write(Block block, Scope scope, StringBuilder out) {
        Pipeline pipeline = block.pipeline();
        Object value = evaluate(pipeline, scope);
        assign(pipeline, value, scope);
        if (!Arguments.isTrue(value)) {
            write(block.elseBody(), scope, out);
        } else if (block.keyword().equals("range")) {
            rangeEntries(value).forEach((key, element) -> {
                assign(pipeline, element, scope);
                if (pipeline.variables().size() > 1) {
                    scope.variables().put(pipeline.variables().getFirst(), key);
                }
                scope.variables().put(".", element);
                write(block.body(), new Scope(scope), out);
            });
        } else {
            if (block.keyword().equals("with")) {
                scope.variables().put(".", value);
            }
            write(block.body(), scope, out);
        }
    }

    private static Map<?, ?> rangeEntries(@Nullable Object value) {
        if (value instanceof List<?> list) {
            Map<Integer, Object> indexed = new LinkedHashMap<>();
            list.forEach(element -> indexed.put(indexed.size(), element));
            return indexed;
        }
        return new TreeMap<>(Arguments.asMap(value));
    }

    private static void assign(Pipeline pipeline, @Nullable Object value, Scope scope) {
        if (!pipeline.variables().isEmpty()) {
            String name = pipeline.variables().getLast();
            (pipeline.declaresVariables() ? scope.variables() : scope.findDeclaringScope(name)).put(name, value);
        }
    }

    private @Nullable Object evaluate(Operand term, Scope scope) {
        return switch (term) {
            case Literal(Object value) -> value;
            case Variable(String name) -> scope.findDeclaringScope(name).get(name);
            case Function(String name) -> call(name, List.of(), scope);
            case Field(Operand owner, String name) -> evaluateField(evaluate(owner, scope), name);
            case Pipeline pipeline -> {
                List<Operand> piped = List.of();
                Object result = null;
                for (List<Operand> command : pipeline.commands()) {
                    List<Operand> arguments = new ArrayList<>(command.subList(1, command.size()));
                    arguments.addAll(piped);
                    result = evaluateCommand(command.getFirst(), arguments, scope);
                    piped = List.of(new Literal(result));
                }
                yield result;
            }
        };
    }

    private static @Nullable Object evaluateField(@Nullable Object owner, String name) {
        if (owner == null) {
            return null;
        }
        Map<String, Object> fields = Arguments.asMap(owner);
        if (name.equals("AsMap")) {
            return fields;
        }
        if (fields instanceof BuiltInObject && !fields.containsKey(name)) {
            throw new TemplateException("the field ." + name + " is not supported");
        }
        return fields.get(name);
    }

    private @Nullable Object evaluateCommand(Operand head, List<Operand> arguments, Scope scope) {
        if (head instanceof Function(String name)) {
            return call(name, arguments, scope);
        }
        Object value = evaluate(head, scope);
        if (value instanceof TemplateFunction method) {
            return method.apply(evaluateArguments(arguments, scope));
        }
        if (!arguments.isEmpty()) {
            throw new TemplateException("a value that is not a function has arguments");
        }
        return value;
    }

    private @Nullable Object call(String name, List<Operand> terms, Scope scope) {
        if (name.equals("and") || name.equals("or")) {
            Object value = null;
            for (Operand term : terms) {
                value = evaluate(term, scope);
                if (Arguments.isTrue(value) == name.equals("or")) {
                    break;
                }
            }
            return value;
        }
        Arguments arguments = evaluateArguments(terms, scope);
        return switch (name) {
            case "include" -> render(arguments.asString(0), terms.size() > 1 ? arguments.get(1) : null);
            case "tpl" -> render(TemplateParser.parse(arguments.asString(0), templatesByName), arguments.get(1));
            default -> HelmFunctions.call(name, arguments);
        };
    }

    private Arguments evaluateArguments(List<Operand> terms, Scope scope) {
        List<@Nullable Object> values = new ArrayList<>();
        terms.forEach(term -> values.add(evaluate(term, scope)));
        return new Arguments(values);
    }
}
