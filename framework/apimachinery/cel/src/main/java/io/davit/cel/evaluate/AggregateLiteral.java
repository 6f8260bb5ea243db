package io.davit.cel.evaluate;

import io.davit.cel.value.Failure;
import io.davit.cel.value.PlainList;
import io.davit.cel.value.PlainMap;
import io.davit.cel.value.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** List, map and object literals. */
abstract class AggregateLiteral extends Step {

    private static final long LIST_COST = 10;
    private static final long MAP_COST = 30;
    private static final long OBJECT_COST = 40;

    /** {@code [a, ?b]}. */
    static final class ListLiteral extends AggregateLiteral {

        private final Step[] elements;
        private final boolean[] optionalFlags;

        ListLiteral(Step[] elements, boolean[] optionalFlags) {
            this.elements = elements;
            this.optionalFlags = optionalFlags;
        }

        @Override
        Object eval(Evaluation evaluation) {
            List<Object> values = new ArrayList<>(elements.length);
            Object result = evaluateEntries(evaluation, values);
            evaluation.addCost(LIST_COST);
            return result;
        }

        private Object evaluateEntries(Evaluation evaluation, List<Object> values) {
            for (int i = 0; i < elements.length; i++) {
                Object value = elements[i].eval(evaluation);
                if (value instanceof Failure) {
                    return value;
                }
                if (!optionalFlags[i]) {
                    values.add(value);
                } else if (value instanceof Optional<?> optionalValue) {
                    optionalValue.ifPresent(values::add);
                } else {
                    return new Failure(
                            "cannot initialize optional list element from non-optional value " + Texts.plain(value));
                }
            }
            return new PlainList(values);
        }
    }

    /** {@code {a: b, ?c: d}}. */
    static final class MapLiteral extends AggregateLiteral {

        private final Step[] keys;
        private final Step[] values;
        private final boolean[] optionalFlags;

        MapLiteral(Step[] keys, Step[] values, boolean[] optionalFlags) {
            this.keys = keys;
            this.values = values;
            this.optionalFlags = optionalFlags;
        }

        @Override
        Object eval(Evaluation evaluation) {
            Object result = evaluateEntries(evaluation);
            evaluation.addCost(MAP_COST);
            return result;
        }

        private Object evaluateEntries(Evaluation evaluation) {
            PlainMap map = new PlainMap();
            for (int i = 0; i < keys.length; i++) {
                Object key = keys[i].eval(evaluation);
                if (key instanceof Failure) {
                    return key;
                }
                Object value = values[i].eval(evaluation);
                if (value instanceof Failure) {
                    return value;
                }
                if (!optionalFlags[i]) {
                    map.put(key, value);
                } else if (value instanceof Optional<?> optionalValue) {
                    if (optionalValue.isPresent()) {
                        map.put(key, optionalValue.get());
                    } else {
                        map.remove(key);
                    }
                } else {
                    return notOptionalError(Texts.plain(key), value);
                }
            }
            return map;
        }
    }

    /** {@code Object.spec{replicas: 1}}. */
    static final class ObjectLiteral extends AggregateLiteral {

        private final Function<Map<String, Object>, Object> factory;
        private final String[] fieldNames;
        private final Step[] values;
        private final boolean[] optionalFlags;

        ObjectLiteral(
                Function<Map<String, Object>, Object> factory,
                String[] fieldNames,
                Step[] values,
                boolean[] optionalFlags) {
            this.factory = factory;
            this.fieldNames = fieldNames;
            this.values = values;
            this.optionalFlags = optionalFlags;
        }

        @Override
        Object eval(Evaluation evaluation) {
            Object result = evaluateEntries(evaluation);
            evaluation.addCost(OBJECT_COST);
            return result;
        }

        private Object evaluateEntries(Evaluation evaluation) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (int i = 0; i < fieldNames.length; i++) {
                Object value = values[i].eval(evaluation);
                if (value instanceof Failure) {
                    return value;
                }
                if (!optionalFlags[i]) {
                    fields.put(fieldNames[i], value);
                } else if (value instanceof Optional<?> optionalValue) {
                    if (optionalValue.isPresent()) {
                        fields.put(fieldNames[i], optionalValue.get());
                    } else {
                        fields.remove(fieldNames[i]);
                    }
                } else {
                    return notOptionalError(fieldNames[i], value);
                }
            }
            return factory.apply(fields);
        }
    }

    private static Failure notOptionalError(String entry, Object value) {
        return new Failure(
                "cannot initialize optional entry '" + entry + "' from non-optional value " + Texts.plain(value));
    }
}
