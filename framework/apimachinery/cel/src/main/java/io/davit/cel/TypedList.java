package io.davit.cel;

import io.davit.cel.value.Equality;
import io.davit.cel.value.JsonBacked;
import io.davit.cel.value.ListValue;
import io.davit.cel.value.MapValue;
import io.davit.cel.value.Null;
import io.davit.cel.value.PlainList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;

/** A JSON array. Equality and concatenation follow its {@code x-kubernetes-list-type}. */
final class TypedList extends ListValue implements JsonBacked {

    private final ArrayNode node;
    private final Type type;

    TypedList(ArrayNode node, Type type) {
        this.node = node;
        this.type = type;
    }

    @Override
    public ArrayNode node() {
        return node;
    }

    @Override
    public int size() {
        return node.size();
    }

    @Override
    public boolean typed() {
        return type.kind() != Type.Kind.DYN;
    }

    @Override
    public Object get(int index) {
        Type element = type.element();
        return element == null ? JsonValues.plain(node().get(index)) : JsonValues.of(node().get(index), element);
    }

    @Override
    public ListValue plus(ListValue other) {
        return type.listKeys() instanceof Type.ListKeys.Atomic
                ? super.plus(other)
                : KeyedList.of(this, type.listKeys()).plus(other);
    }

    @Override
    public Object equalTo(ListValue other) {
        return type.listKeys() instanceof Type.ListKeys.Atomic
                ? super.equalTo(other)
                : KeyedList.of(this, type.listKeys()).equalTo(other);
    }

    /** A list of type set or map, indexed by element identity. */
    static final class KeyedList extends PlainList {

        private final Type.ListKeys listKeys;

        private KeyedList(List<Object> elements, Type.ListKeys listKeys) {
            super(elements);
            this.listKeys = listKeys;
        }

        static KeyedList of(ListValue list, Type.ListKeys listKeys) {
            List<Object> elements = new ArrayList<>(list.size());
            list.forEach(elements::add);
            return new KeyedList(elements, listKeys);
        }

        /** Existing elements keep their position. In a map list, the later value wins. */
        @Override
        public ListValue plus(ListValue other) {
            List<Object> all = new ArrayList<>(elements);
            Map<Object, Integer> indexes = new HashMap<>();
            for (int i = 0; i < all.size(); i++) {
                indexes.put(keyOf(all.get(i)), i);
            }
            for (Object element : other) {
                Object key = keyOf(element);
                Integer index = indexes.get(key);
                if (index == null) {
                    indexes.put(key, all.size());
                    all.add(element);
                } else if (listKeys instanceof Type.ListKeys.Map && index < elements.size()) {
                    all.set(index, element);
                } else if (listKeys instanceof Type.ListKeys.Map) {
                    all.add(element);
                }
            }
            return new KeyedList(all, listKeys);
        }

        /** Ignores the order of elements. */
        @Override
        public Object equalTo(ListValue other) {
            if (size() != other.size()) {
                return false;
            }
            if (listKeys instanceof Type.ListKeys.Set) {
                Set<Object> ownElements = new HashSet<>(elements);
                for (Object element : other) {
                    if (!ownElements.contains(element)) {
                        return false;
                    }
                }
                return true;
            }
            Map<Object, Object> ownElements = new HashMap<>();
            elements.forEach(element -> ownElements.put(keyOf(element), element));
            for (Object element : other) {
                Object found = ownElements.get(keyOf(element));
                if (found == null) {
                    return false;
                }
                Object equal = Equality.equal(found, element);
                if (equal != Boolean.TRUE) {
                    return equal;
                }
            }
            return true;
        }

        private Object keyOf(Object element) {
            if (!(listKeys instanceof Type.ListKeys.Map map)) {
                return element;
            }
            List<Object> key = new ArrayList<>(map.names().size());
            for (String name : map.names()) {
                Object part = element instanceof MapValue value ? value.find(name) : null;
                key.add(part == null ? Null.NULL : part);
            }
            return key;
        }
    }
}
