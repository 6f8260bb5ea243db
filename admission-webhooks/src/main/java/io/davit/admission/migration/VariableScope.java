package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.admission.migration.KindResolver.Target;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The variables that a part of a Kyverno rule can read.
 *
 * @param bindings the context entries and loop variables
 * @param depth the number of enclosing {@code foreach} declarations
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/variables/">Variables</a>
 */
record VariableScope(
        PolicyDraft draft,
        KindResolver kindResolver,
        List<Target> targets,
        List<String> operations,
        Map<String, CelValue> bindings,
        int depth) {

    static final String OPERATION_VARIABLE = "request.operation";
    static final String NAMESPACE_VARIABLE = "request.namespace";
    static final String OBJECT_VARIABLE = "request.object";
    static final String DELETE_OPERATION = "DELETE";

    /** Returns the object of a request that is not a deletion. */
    CelValue objectValue() {
        JsonShape shape = JsonShape.union(targets.stream().map(kindResolver::shapeOf));
        JsonShape metadata = shape.field("metadata");
        if (metadata.kind() != Kind.MAP) {
            return CelValue.of("object", shape);
        }
        if (!draft.isMutating()) {
            // The API server generates a name between mutation and validation.
            metadata = metadata.withRequiredField("name");
        }
        return CelValue.of(
                "object",
                shape.withField("metadata", isNamespaced() ? metadata.withRequiredField("namespace") : metadata));
    }

    boolean isNamespaced() {
        return targets.stream().allMatch(Target::namespaced);
    }

    CelValue resolveVariable(String name) {
        CelValue term = bindings.get(name);
        if (term != null) {
            return term;
        }
        CelValue request = CelValue.of("request", JsonShape.of(Kind.MAP, _ -> JsonShape.of(Kind.NAME)));
        return switch (name) {
            case OBJECT_VARIABLE ->
                objectValue().withValueIf(operations.contains(DELETE_OPERATION) ? "object != null" : Cel.TRUE);
            case "request.oldObject" ->
                objectValue()
                        .asVariable("oldObject")
                        .withValueIf(
                                Set.of("UPDATE", DELETE_OPERATION).containsAll(operations)
                                        ? Cel.TRUE
                                        : "oldObject != null");
            case OPERATION_VARIABLE -> CelValue.of(name, Kind.NAME);
            case NAMESPACE_VARIABLE ->
                isNamespaced() ? CelValue.of(name, Kind.LITERAL) : requestField("namespace", Kind.LITERAL);
            case "request.name" ->
                requestField(
                        "name",
                        Wildcards.mayContainWildcard(
                                        objectValue().field("metadata").field("name"))
                                ? Kind.STRING
                                : Kind.LITERAL);
            case "request.subResource", "request.requestSubResource" ->
                request.field(name.substring(name.indexOf('.') + 1));
            case "request.kind", "request.resource", "request.requestKind", "request.requestResource" ->
                request.asVariable(name);
            case "request.dryRun" -> CelValue.of(name, Kind.BOOL);
            case "request.userInfo" ->
                CelValue.of(
                        name,
                        JsonShape.of(Kind.MAP, _ -> JsonShape.of(Kind.STRING))
                                .withRequiredField("username")
                                .withField("groups", JsonShape.listOf(JsonShape.of(Kind.STRING)))
                                .withField(
                                        "extra",
                                        JsonShape.of(Kind.MAP, _ -> JsonShape.listOf(JsonShape.of(Kind.STRING)))));
            case "serviceAccountName", "serviceAccountNamespace" ->
                CelValue.of(
                        draft.variables()
                                .declare(
                                        name,
                                        KyvernoLibraryRewriter.serviceAccountPartExpr(
                                                "request.userInfo.username", name.endsWith("Name"))),
                        Kind.LITERAL);
            case "request.roles", "request.clusterRoles" ->
                UserRoles.declareVariable(name.substring(name.indexOf('.') + 1), draft, kindResolver);
            case "images" -> ImageReferenceExpressions.imagesVariable(this);
            default -> throw new NotConvertibleException("the variable " + name + " is not defined or not supported");
        };
    }

    /** Autogen does not rewrite {@code request."object"}, so it is the pod controller itself. Only its metadata has a known type. */
    CelValue resolveQuotedObject() {
        return draft.appliesToPodTemplates()
                ? CelValue.of(
                        draft.variables().declareWorkload(),
                        SchemaShapes.ofAnyResource()
                                .withField("metadata", objectValue().shape().field("metadata")))
                : resolveVariable(OBJECT_VARIABLE);
    }

    private static CelValue requestField(String name, Kind kind) {
        return CelValue.of("request", JsonShape.of(Kind.MAP, _ -> JsonShape.of(kind)))
                .field(name);
    }

    /** Between double braces, and only there, {@code request.object} is the old object of a deletion. */
    VariableScope forVariableSubstitution() {
        return operations.contains(DELETE_OPERATION)
                ? withBinding(
                        OBJECT_VARIABLE,
                        objectValue()
                                .asVariable(
                                        draft.variables().declare("resource", "object != null ? object : oldObject")))
                : this;
    }

    VariableScope withBinding(String name, CelValue value) {
        Map<String, CelValue> all = new HashMap<>(bindings);
        all.put(name, value);
        return new VariableScope(draft, kindResolver, targets, operations, all, depth);
    }

    VariableScope enterLoop(CelLoop loop) {
        return new VariableScope(draft, kindResolver, targets, operations, bindings, depth + 1)
                .withBinding("element", loop.element().assumePresent())
                .withBinding("element" + depth, loop.element().assumePresent())
                .withBinding("elementIndex", loop.index())
                .withBinding("elementIndex" + depth, loop.index());
    }
}
