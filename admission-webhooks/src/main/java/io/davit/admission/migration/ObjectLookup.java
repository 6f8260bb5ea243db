package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.Set;

/** Translates a read from the API server into a lookup that caches as few objects as possible. */
final class ObjectLookup {

    private static final Set<String> REQUEST_NAMESPACE_EXPRESSIONS = Set.of(
            VariableScope.NAMESPACE_VARIABLE,
            "object.metadata.namespace",
            "variables.resource.metadata.namespace",
            "namespaceObject.metadata.name");

    private final CelValue namespace;
    private final CelValue objects;

    /** Whether the lookup has all namespaces, one of which is selected at run time. */
    private final boolean dynamicNamespace;

    /** @param namespace the empty string for all namespaces */
    ObjectLookup(PolicyDraft draft, KindResolver.LookupResource resource, CelValue namespace) {
        this.namespace = namespace;
        String constant = namespace.constantString();
        boolean implied = !resource.namespaced() || REQUEST_NAMESPACE_EXPRESSIONS.contains(namespace.cel());
        dynamicNamespace = !implied && constant == null;
        String watched = implied ? "" : constant == null || constant.isEmpty() ? KindResolver.WILDCARD : constant;
        JsonShape shape = resource.shape()
                .withField("metadata", resource.shape().field("metadata").withRequiredField("name"));
        objects = CelValue.of(draft.variables().declareLookup(resource, watched), JsonShape.of(Kind.MAP, _ -> shape));
    }

    /** Returns an object, whose absence is an error. */
    CelValue get(CelValue name) {
        CelValue key =
                dynamicNamespace ? VariableTemplate.join(List.of(namespace, CelValue.constant("/"), name)) : name;
        return objects.field(key).withNullAsError().validIfAllValid(List.of(namespace, name));
    }

    CelValue list() {
        CelValue all = CelLoop.values(objects);
        CelLoop loop = new CelLoop(all);
        return dynamicNamespace
                ? CelValue.of(
                        loop.filter(Cel.compare(
                                namespace.cel(),
                                "in",
                                "['', string(" + loop.element().cel() + ".metadata.namespace)]")),
                        all.shape())
                : all;
    }
}
