package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import java.util.List;
import java.util.Set;

/** Translates a read from the API server into a lookup that caches as few objects as possible. */
final class ObjectLookup {

    private static final Set<String> OWN_NAMESPACE = Set.of(
            Scope.NAMESPACE,
            "object.metadata.namespace",
            "variables.resource.metadata.namespace",
            "namespaceObject.metadata.name");

    private final Term namespace;
    private final Term objects;

    /** Whether the lookup has all namespaces, one of which is selected at run time. */
    private final boolean dynamicNamespace;

    /** @param namespace the empty string for all namespaces */
    ObjectLookup(PolicyDraft draft, KindResolver.LookupResource resource, Term namespace) {
        this.namespace = namespace;
        String constant = namespace.constantText();
        boolean implied = !resource.namespaced() || OWN_NAMESPACE.contains(namespace.cel());
        dynamicNamespace = !implied && constant == null;
        String watched = implied ? "" : constant == null || constant.isEmpty() ? KindResolver.WILDCARD : constant;
        Shape shape = resource.shape()
                .withField("metadata", resource.shape().field("metadata").withRequiredField("name"));
        objects = Term.of(draft.variables().declareLookup(resource, watched), Shape.of(Kind.MAP, _ -> shape));
    }

    /** Returns an object, whose absence is an error. */
    Term get(Term name) {
        Term key = dynamicNamespace ? Template.join(List.of(namespace, Term.constant("/"), name)) : name;
        return objects.field(key).required().dependingOn(List.of(namespace, name));
    }

    Term list() {
        Term all = Loop.values(objects);
        Loop loop = new Loop(all);
        return dynamicNamespace
                ? Term.of(
                        loop.filter(Cel.compare(
                                namespace.cel(),
                                "in",
                                "['', string(" + loop.element().cel() + ".metadata.namespace)]")),
                        all.shape())
                : all;
    }
}
