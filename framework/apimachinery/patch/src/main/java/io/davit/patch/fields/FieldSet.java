package io.davit.patch.fields;

import io.davit.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A set of field paths stored as a trie, like {@code fieldpath.Set} of structured-merge-diff. Set operations return new
 * sets.
 *
 * @see <a href="https://kubernetes.io/docs/reference/using-api/server-side-apply/">Server-side apply</a>
 */
public final class FieldSet {

    private final TreeSet<PathElement> members = new TreeSet<>();
    private final TreeMap<PathElement, FieldSet> children = new TreeMap<>();

    /** Parses {@code fieldsV1}, or returns null if it is malformed. */
    public static @Nullable FieldSet parse(JsonNode fieldsV1) {
        FieldSet set = new FieldSet();
        for (Map.Entry<String, JsonNode> field : fieldsV1.properties()) {
            if (field.getKey().equals(".") || PathElement.hasUnknownPrefix(field.getKey())) {
                continue;
            }
            PathElement element = PathElement.parse(field.getKey());
            if (element == null || !field.getValue().isObject()) {
                return null;
            }
            if (field.getValue().isEmpty() || field.getValue().has(".")) {
                set.members.add(element);
            }
            FieldSet below = parse(field.getValue());
            if (below == null) {
                return null;
            }
            if (!below.isEmpty()) {
                set.children.put(element, below);
            }
        }
        return set;
    }

    /** Serializes the set as {@code fieldsV1}. */
    public ObjectNode fieldsV1() {
        ObjectNode json = Json.object();
        TreeSet<PathElement> all = new TreeSet<>(members);
        all.addAll(children.keySet());
        for (PathElement element : all) {
            FieldSet below = children.get(element);
            ObjectNode node = below == null ? Json.object() : below.fieldsV1();
            if (below != null && members.contains(element)) {
                ObjectNode marked = Json.object();
                marked.putObject(".");
                marked.setAll(node);
                node = marked;
            }
            json.set(element.text(), node);
        }
        return json;
    }

    public boolean isEmpty() {
        return members.isEmpty() && children.isEmpty();
    }

    /** Adds a member. Only for building a set that has not been shared yet. */
    public void add(PathElement element) {
        members.add(element);
    }

    /** Adds all members of another set. Only for building a set. */
    public void addAll(FieldSet other) {
        members.addAll(other.members);
        children.putAll(other.children);
    }

    /**
     * Returns the child set of an element, creating it if necessary. {@link #dropEmpty} removes those that stay empty.
     */
    public FieldSet fill(PathElement element) {
        return children.computeIfAbsent(element, e -> new FieldSet());
    }

    public void dropEmpty(PathElement element) {
        FieldSet below = children.get(element);
        if (below != null && below.isEmpty()) {
            children.remove(element);
        }
    }

    /** Returns whether the element itself is a member, regardless of its descendants. */
    public boolean has(PathElement element) {
        return members.contains(element);
    }

    /** Returns the child set of an element, or null if it has none. */
    public @Nullable FieldSet below(PathElement element) {
        return children.get(element);
    }

    /** Returns the sorted elements that are members or have descendants. */
    public SortedSet<PathElement> elements() {
        TreeSet<PathElement> all = new TreeSet<>(members);
        all.addAll(children.keySet());
        return all;
    }

    /**
     * Returns the path of every member, such as {@code .spec.ports[port=80]}. The members of a level precede their
     * descendants.
     */
    public List<String> paths() {
        List<String> paths = new ArrayList<>();
        collectPaths("", paths);
        return paths;
    }

    private void collectPaths(String prefix, List<String> paths) {
        members.forEach(element -> paths.add(prefix + element.readable()));
        children.forEach((element, child) -> child.collectPaths(prefix + element.readable(), paths));
    }

    public FieldSet union(FieldSet other) {
        FieldSet result = new FieldSet();
        result.members.addAll(members);
        result.members.addAll(other.members);
        children.forEach((element, below) -> {
            FieldSet otherChild = other.children.get(element);
            result.children.put(element, otherChild == null ? below : below.union(otherChild));
        });
        other.children.forEach(result.children::putIfAbsent);
        return result;
    }

    /** Returns the members that are in both sets. */
    public FieldSet intersection(FieldSet other) {
        FieldSet result = new FieldSet();
        result.members.addAll(members);
        result.members.retainAll(other.members);
        children.forEach((element, below) -> {
            FieldSet otherChild = other.children.get(element);
            if (otherChild != null) {
                result.putIfNotEmpty(element, below.intersection(otherChild));
            }
        });
        return result;
    }

    /** Returns this set without the other's members, keeping their descendants. */
    public FieldSet difference(FieldSet other) {
        return difference(other, false);
    }

    /** Returns this set without the other's members and their descendants. */
    public FieldSet recursiveDifference(FieldSet other) {
        return difference(other, true);
    }

    private FieldSet difference(FieldSet other, boolean recursive) {
        FieldSet result = new FieldSet();
        result.members.addAll(members);
        result.members.removeAll(other.members);
        children.forEach((element, below) -> {
            if (recursive && other.members.contains(element)) {
                return;
            }
            FieldSet otherChild = other.children.get(element);
            result.putIfNotEmpty(element, otherChild == null ? below : below.difference(otherChild, recursive));
        });
        return result;
    }

    private void putIfNotEmpty(PathElement element, FieldSet child) {
        if (!child.isEmpty()) {
            children.put(element, child);
        }
    }

    /** Creates a set from dotted field paths such as {@code metadata.name}. */
    public static FieldSet ofFields(String... paths) {
        FieldSet set = new FieldSet();
        for (String path : paths) {
            FieldSet at = set;
            String[] names = path.split("\\.");
            for (int i = 0; i < names.length - 1; i++) {
                at = at.fill(PathElement.field(names[i]));
            }
            at.add(PathElement.field(names[names.length - 1]));
        }
        return set;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FieldSet set && members.equals(set.members) && children.equals(set.children);
    }

    @Override
    public int hashCode() {
        return 31 * members.hashCode() + children.hashCode();
    }

    @Override
    public String toString() {
        return Json.text(fieldsV1());
    }
}
