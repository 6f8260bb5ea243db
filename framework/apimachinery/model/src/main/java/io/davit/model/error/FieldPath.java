package io.davit.model.error;

import org.jspecify.annotations.Nullable;

/** An immutable path to a field, such as {@code spec.containers[0].env[1].name} or {@code metadata.labels[app]}. */
public final class FieldPath {

    private static final FieldPath ROOT = new FieldPath(null, "");

    private final @Nullable FieldPath parent;
    private final String segment;

    private FieldPath(@Nullable FieldPath parent, String segment) {
        this.parent = parent;
        this.segment = segment;
    }

    /** Returns the path of the object itself, which messages print as {@code <nil>}. */
    public static FieldPath root() {
        return ROOT;
    }

    /** Creates a path from field names, as in {@code FieldPath.of("spec", "template")}. */
    public static FieldPath of(String... names) {
        FieldPath path = ROOT;
        for (String name : names) {
            path = path.child(name);
        }
        return path;
    }

    public FieldPath child(String name) {
        return new FieldPath(this, parent == null ? name : "." + name);
    }

    /** Returns the path of a nested field. */
    public FieldPath child(String name, String... more) {
        FieldPath path = child(name);
        for (String next : more) {
            path = path.child(next);
        }
        return path;
    }

    public FieldPath index(int index) {
        return new FieldPath(this, "[" + index + "]");
    }

    /** Returns the path of a map entry, or of a list element identified by its key. */
    public FieldPath key(String key) {
        return new FieldPath(this, "[" + key + "]");
    }

    public boolean isRoot() {
        return parent == null;
    }

    @Override
    public String toString() {
        if (parent == null) {
            return "<nil>";
        }
        StringBuilder text = new StringBuilder();
        appendTo(text);
        return text.toString();
    }

    private void appendTo(StringBuilder text) {
        if (parent != null) {
            parent.appendTo(text);
            text.append(segment);
        }
    }
}
