package io.davit.generator.crd;

import java.util.ArrayList;
import java.util.List;

/**
 * The location of a type within a resource's schema.
 *
 * @param kind the resource class
 * @param path such as {@code .spec.parts[*].name}; empty for the resource itself
 * @param enclosingTypes the enclosing classes
 * @param swaps the schema swaps in effect
 * @param fieldIndex collects the visited fields
 */
record SchemaPath(Class<?> kind, String path, List<Class<?>> enclosingTypes, SchemaSwaps swaps, FieldIndex fieldIndex) {

    static SchemaPath root(Class<?> kind, FieldIndex fieldIndex) {
        return new SchemaPath(kind, "", List.of(), SchemaSwaps.NONE, fieldIndex);
    }

    boolean isRoot() {
        return path.isEmpty();
    }

    /** Returns whether the path is a field outside {@code status}, which users write and the operator reads. */
    boolean isNonStatusField() {
        return !isRoot() && !path.equals(".status") && !path.startsWith(".status.");
    }

    /** Returns the last segment of the path. */
    String lastSegment() {
        return path.substring(path.lastIndexOf('.') + 1).replace("[*]", "");
    }

    /** Returns whether the value can occur more than once in a resource. */
    boolean isInsideCollection() {
        return path.contains("[");
    }

    SchemaPath enterType(Class<?> type) {
        List<Class<?>> all = new ArrayList<>(enclosingTypes);
        all.add(type);
        return new SchemaPath(kind, path, List.copyOf(all), swaps.withSwapsOf(type), fieldIndex);
    }

    SchemaPath field(String name) {
        return new SchemaPath(kind, path + "." + name, enclosingTypes, swaps, fieldIndex);
    }

    SchemaPath elements() {
        return new SchemaPath(kind, path + "[*]", enclosingTypes, swaps, fieldIndex);
    }

    /** Steps through a field that is swapped at a greater depth. Until that depth, its type may be recursive. */
    SchemaPath decrementSwapDepth(Class<?> type, String name) {
        return new SchemaPath(kind, path, List.of(), swaps.decrementDepth(type, name), fieldIndex);
    }

    /** Returns the path for messages, such as {@code WebPage.spec.html}. */
    @Override
    public String toString() {
        return kind.getSimpleName() + path;
    }
}
