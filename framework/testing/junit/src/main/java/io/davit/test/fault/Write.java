package io.davit.test.fault;

import io.davit.operator.cache.Key;
import org.jspecify.annotations.Nullable;

/**
 * An operator's write request or external call, normalized so that two runs of a test in different namespaces produce equal values.
 *
 * @param verb such as {@code apply} or {@code delete}
 * @param part the subresource, such as {@code status}, or empty for the object itself
 * @param namespace {@link #HOME} for the run's namespace, or null for cluster-scoped kinds
 * @param name ends with {@link #ANY_NAME} if the rest is generated
 * @param target the name of the target, or empty for the test's own cluster
 */
public record Write(
        String verb,
        String part,
        String apiVersion,
        String kind,
        @Nullable String namespace,
        String name,
        String target) {

    /** The placeholder for the run's namespace. */
    public static final String HOME = "~";

    static final String ANY_NAME = "*";

    private static final String EXTERNAL_CALL_VERB = "call";

    public Write(String verb, String part, String apiVersion, String kind, @Nullable String namespace, String name) {
        this(verb, part, apiVersion, kind, namespace, name, "");
    }

    /** Returns the words that follow the name of an object in this target. */
    public static String suffixFor(String target) {
        return target.isEmpty() ? "" : " in target " + target;
    }

    /** @param runNamespace the run's namespace */
    static Write forExternalCall(String method, Key resource, String runNamespace) {
        String namespace = resource.namespace();
        return new Write(
                EXTERNAL_CALL_VERB,
                "",
                "",
                method,
                namespace == null ? null : namespace.replace(runNamespace, HOME),
                resource.name().replace(runNamespace, HOME));
    }

    /** Returns whether the fault can be injected here. */
    public boolean supports(Fault fault) {
        return verb.equals(EXTERNAL_CALL_VERB) ? fault.appliesToExternalCalls() : fault.appliesToWrites();
    }

    /** Returns this write with a wildcard name, for names that are random. */
    Write withAnyName() {
        return new Write(verb, part, apiVersion, kind, namespace, ANY_NAME, target);
    }

    /** Returns whether the write can create an object. */
    public boolean mayCreate() {
        return part.isEmpty() && (verb.equals("create") || verb.equals("apply"));
    }

    /** Returns whether the other write corresponds to this one, in this run or another. */
    boolean isEquivalentTo(Write other) {
        return equals(other) || (name.equals(ANY_NAME) && equals(other.withAnyName()));
    }

    /** Returns a description such as {@code apply Secret login} or {@code apply status of Schema shop}. */
    @Override
    public String toString() {
        String location = namespace == null || namespace.equals(HOME) ? "" : namespace + "/";
        return verb + " " + (part.isEmpty() ? "" : part + " of ") + kind
                + (name.equals(ANY_NAME) ? "" : " " + location + name) + suffixFor(target);
    }
}
