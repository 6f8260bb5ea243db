package io.davit.generator.crd;

import java.util.ArrayList;
import java.util.List;

/**
 * Where a type is in a resource.
 *
 * @param kind the resource's class
 * @param path such as {@code .spec.parts[*].name}; empty for the resource itself
 * @param around the classes whose fields lead there
 * @param swaps what is swapped there
 * @param marks collects the fields that are found
 */
record Place(Class<?> kind, String path, List<Class<?>> around, Swaps swaps, Marks marks) {

    static Place root(Class<?> kind, Marks marks) {
        return new Place(kind, "", List.of(), Swaps.NONE, marks);
    }

    boolean isRoot() {
        return path.isEmpty();
    }

    /** Whether users write the value, and the operator reads it. */
    boolean isInput() {
        return !isRoot() && !path.equals(".status") && !path.startsWith(".status.");
    }

    /** The field's own name. */
    String name() {
        return path.substring(path.lastIndexOf('.') + 1).replace("[*]", "");
    }

    /** Whether there may be several such values in one resource. */
    boolean isRepeated() {
        return path.contains("[");
    }

    Place inside(Class<?> type) {
        List<Class<?>> all = new ArrayList<>(around);
        all.add(type);
        return new Place(kind, path, List.copyOf(all), swaps.within(type), marks);
    }

    Place field(String name) {
        return new Place(kind, path + "." + name, around, swaps, marks);
    }

    Place elements() {
        return new Place(kind, path + "[*]", around, swaps, marks);
    }

    /** Past a field that is swapped deeper inside: until then its type may contain itself. */
    Place past(Class<?> type, String name) {
        return new Place(kind, path, List.of(), swaps.after(type, name), marks);
    }

    /** For messages: {@code WebPage.spec.html}. */
    @Override
    public String toString() {
        return kind.getSimpleName() + path;
    }
}
