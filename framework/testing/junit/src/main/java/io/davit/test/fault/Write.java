package io.davit.test.fault;

import org.jspecify.annotations.Nullable;

/**
 * An operator's request to change an object. Two runs of the same test make equal ones, although each has a namespace of its own.
 *
 * @param verb such as {@code apply} or {@code delete}
 * @param part the subresource, such as {@code status}; empty for the object itself
 * @param namespace {@link #HOME} for that of the run; null for kinds without namespaces
 * @param name ends with {@link #ANY} where the server or chance completes it
 */
public record Write(
        String verb,
        String part,
        String apiVersion,
        String kind,
        @Nullable String namespace,
        String name) {

    /** Stands for the name of the run's namespace. */
    public static final String HOME = "~";

    static final String ANY = "*";

    /** The same for an object of any name: where names are left to chance, no other run has this one. */
    Write ofAnyName() {
        return new Write(verb, part, apiVersion, kind, namespace, ANY);
    }

    /** Whether it can bring an object into existence. */
    public boolean mayCreate() {
        return part.isEmpty() && (verb.equals("create") || verb.equals("apply"));
    }

    /** Whether the other one is this write, in this run or in another. */
    boolean isLike(Write other) {
        return equals(other) || (name.equals(ANY) && equals(other.ofAnyName()));
    }

    /** {@code apply Secret login}, {@code apply status of Schema shop}. */
    @Override
    public String toString() {
        String where = namespace == null || namespace.equals(HOME) ? "" : namespace + "/";
        return verb + " " + (part.isEmpty() ? "" : part + " of ") + kind + (name.equals(ANY) ? "" : " " + where + name);
    }
}
