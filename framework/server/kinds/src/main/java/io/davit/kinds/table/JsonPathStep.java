package io.davit.kinds.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ShortNode;

/** One step of a JSONPath, which maps the results of the previous step to new results. */
sealed interface JsonPathStep {

    /** The maximum number of results of a step, since each {@code ..} multiplies them. */
    int MAX_VALUES = 100_000;

    List<JsonNode> apply(List<JsonNode> values) throws JsonPathException;

    static List<JsonNode> evaluate(List<JsonPathStep> steps, List<JsonNode> from) throws JsonPathException {
        List<JsonNode> at = from;
        for (JsonPathStep step : steps) {
            at = step.apply(at);
            if (at.size() > MAX_VALUES) {
                throw new JsonPathException("too many values");
            }
        }
        return at;
    }

    /** Returns the children of a value. Those of a map are sorted by name, and those of a string are its bytes. */
    private static List<JsonNode> children(JsonNode value) {
        List<JsonNode> all = new ArrayList<>();
        if (value.isObject()) {
            TreeMap<String, JsonNode> sorted = new TreeMap<>();
            value.properties().forEach(e -> sorted.put(e.getKey(), e.getValue()));
            all.addAll(sorted.values());
        } else if (value.isString()) {
            for (byte each : value.stringValue().getBytes(StandardCharsets.UTF_8)) {
                all.add(ShortNode.valueOf((short) (each & 0xff)));
            }
        } else {
            value.forEach(all::add);
        }
        return all;
    }

    /** A string, number or boolean literal. A string yields one result; the others yield one per input value. */
    record Literal(JsonNode value) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) {
            return value.isString()
                    ? List.of(value)
                    : values.stream().map(each -> value).toList();
        }
    }

    /** An identifier such as {@code range} or {@code end}, which is meaningful only in kubectl templates. */
    record Identifier(String name) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) throws JsonPathException {
            throw new JsonPathException("unrecognized identifier " + name);
        }
    }

    record Field(String name) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode value : values) {
                JsonNode field = value.isObject() ? value.get(name) : null;
                if (field != null) {
                    found.add(field);
                }
            }
            return found;
        }
    }

    record Wildcard() implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) {
            List<JsonNode> found = new ArrayList<>();
            values.forEach(value -> found.addAll(children(value)));
            return found;
        }
    }

    /** Recursive descent, which selects the values and all of their descendants that have children. */
    record RecursiveDescent() implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) throws JsonPathException {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode value : values) {
                collect(value, found);
            }
            return found;
        }

        private static void collect(JsonNode value, List<JsonNode> found) throws JsonPathException {
            List<JsonNode> children = children(value);
            if (children.isEmpty()) {
                return;
            }
            found.add(value);
            if (found.size() > MAX_VALUES) {
                throw new JsonPathException("too many values");
            }
            for (JsonNode each : children) {
                collect(each, found);
            }
        }
    }

    /**
     * A slice of a list, with an exclusive end.
     *
     * @param end null for the end of the list
     * @param singleIndex whether this is a single index, so that {@code end} is derived from {@code start}
     */
    record Slice(
            long start,
            @Nullable Long end,
            boolean singleIndex,
            @Nullable Long step) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) throws JsonPathException {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode value : values) {
                if (value.isNull()) {
                    continue;
                }
                if (!value.isArray()) {
                    throw new JsonPathException("not an array or slice");
                }
                int size = value.size();
                long first = start < 0 ? start + size : start;
                long last = end == null ? size : end < 0 || end == 0 && singleIndex ? end + size : end;
                if (first == last) {
                    return found;
                }
                boolean inside = first >= 0 && first < size && last >= 0 && last <= size && first < last;
                if (!inside || step != null && step <= 0) {
                    throw new JsonPathException("array index out of bounds");
                }
                for (long i = first; i < last; i += step == null ? 1 : step) {
                    found.add(value.get((int) i));
                }
            }
            return found;
        }
    }

    record Union(List<List<JsonPathStep>> parts) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) throws JsonPathException {
            List<JsonNode> found = new ArrayList<>();
            for (List<JsonPathStep> each : parts) {
                found.addAll(evaluate(each, values));
                if (found.size() > MAX_VALUES) {
                    throw new JsonPathException("too many values");
                }
            }
            return found;
        }
    }

    /** Selects the elements that satisfy a comparison or, without an operator, those in which the left path exists. */
    record Filter(List<JsonPathStep> left, String operator, List<JsonPathStep> right) implements JsonPathStep {
        @Override
        public List<JsonNode> apply(List<JsonNode> values) throws JsonPathException {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode value : values) {
                if (!value.isArray()) {
                    throw new JsonPathException("not an array or slice and cannot be filtered");
                }
                for (JsonNode element : value) {
                    if (operator.isEmpty() ? exists(element) : matches(element)) {
                        found.add(element);
                    }
                }
            }
            return found;
        }

        private boolean exists(JsonNode element) {
            try {
                return !evaluate(left, List.of(element)).isEmpty();
            } catch (JsonPathException e) {
                return false;
            }
        }

        private boolean matches(JsonNode element) throws JsonPathException {
            JsonNode one = evaluateOperand(left, element);
            JsonNode other = one == null ? null : evaluateOperand(right, element);
            return one != null && other != null && applyOperator(one, other);
        }

        private static @Nullable JsonNode evaluateOperand(List<JsonPathStep> path, JsonNode element)
                throws JsonPathException {
            List<JsonNode> found = evaluate(path, List.of(element));
            if (found.size() > 1) {
                throw new JsonPathException("can only compare one element at a time");
            }
            return found.isEmpty() ? null : found.getFirst();
        }

        private boolean applyOperator(JsonNode one, JsonNode other) throws JsonPathException {
            boolean equality = operator.equals("==") || operator.equals("!=");
            int order = compareValues(one, other, equality);
            return switch (operator) {
                case "==" -> order == 0;
                case "!=" -> order != 0;
                case "<" -> order < 0;
                case "<=" -> order <= 0;
                case ">" -> order > 0;
                case ">=" -> order >= 0;
                default -> throw new JsonPathException("unrecognized filter operator " + operator);
            };
        }

        /** Compares two values of the same type. Integers and floating-point numbers are not comparable. */
        private static int compareValues(JsonNode one, JsonNode other, boolean equality) throws JsonPathException {
            if (one.isString() && other.isString()) {
                return one.stringValue().compareTo(other.stringValue());
            }
            if (one.isNumber() && other.isNumber() && one.isIntegralNumber() == other.isIntegralNumber()) {
                return one.decimalValue().compareTo(other.decimalValue());
            }
            if (equality && one.isBoolean() && other.isBoolean()) {
                return Boolean.compare(one.booleanValue(), other.booleanValue());
            }
            throw new JsonPathException("incompatible types for comparison");
        }
    }
}
