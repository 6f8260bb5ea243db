package io.davit.admission.migration;

import io.davit.admission.migration.KindResolver.Target;
import io.davit.admission.migration.Shape.Kind;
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
        Map<String, Term> bindings,
        int depth) {

    static final String OPERATION_VARIABLE = "request.operation";
    static final String NAMESPACE_VARIABLE = "request.namespace";
    static final String OBJECT_VARIABLE = "request.object";
    static final String DELETE_OPERATION = "DELETE";

    /** Returns the object of a request that is not a deletion. */
    Term objectTerm() {
        Shape shape = Shape.union(targets.stream().map(kindResolver::shapeOf));
        Shape metadata = shape.field("metadata");
        if (metadata.kind() != Kind.MAP) {
            return Term.of("object", shape);
        }
        if (!draft.isMutating()) {
            // The API server generates a name between mutation and validation.
            metadata = metadata.withRequiredField("name");
        }
        return Term.of(
                "object",
                shape.withField("metadata", isNamespaced() ? metadata.withRequiredField("namespace") : metadata));
    }

    boolean isNamespaced() {
        return targets.stream().allMatch(Target::namespaced);
    }

    Term resolveVariable(String name) {
        Term term = bindings.get(name);
        if (term != null) {
            return term;
        }
        Term request = Term.of("request", Shape.of(Kind.MAP, _ -> Shape.of(Kind.NAME)));
        return switch (name) {
            case OBJECT_VARIABLE ->
                objectTerm().presentIf(operations.contains(DELETE_OPERATION) ? "object != null" : Cel.TRUE);
            case "request.oldObject" ->
                objectTerm()
                        .asVariable("oldObject")
                        .presentIf(
                                Set.of("UPDATE", DELETE_OPERATION).containsAll(operations)
                                        ? Cel.TRUE
                                        : "oldObject != null");
            case OPERATION_VARIABLE -> Term.of(name, Kind.NAME);
            case NAMESPACE_VARIABLE ->
                isNamespaced() ? Term.of(name, Kind.LITERAL) : requestField("namespace", Kind.LITERAL);
            case "request.name" ->
                requestField(
                        "name",
                        Wildcards.canOccurIn(objectTerm().field("metadata").field("name"))
                                ? Kind.STRING
                                : Kind.LITERAL);
            case "request.subResource", "request.requestSubResource" ->
                request.field(name.substring(name.indexOf('.') + 1));
            case "request.kind", "request.resource", "request.requestKind", "request.requestResource" ->
                request.asVariable(name);
            case "request.dryRun" -> Term.of(name, Kind.BOOL);
            case "request.userInfo" ->
                Term.of(
                        name,
                        Shape.of(Kind.MAP, _ -> Shape.of(Kind.STRING))
                                .withRequiredField("username")
                                .withField("groups", Shape.listOf(Shape.of(Kind.STRING)))
                                .withField("extra", Shape.of(Kind.MAP, _ -> Shape.listOf(Shape.of(Kind.STRING)))));
            case "serviceAccountName", "serviceAccountNamespace" ->
                Term.of(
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

    private static Term requestField(String name, Kind kind) {
        return Term.of("request", Shape.of(Kind.MAP, _ -> Shape.of(kind))).field(name);
    }

    /** Between double braces, and only there, {@code request.object} is the old object of a deletion. */
    VariableScope forVariableSubstitution() {
        return operations.contains(DELETE_OPERATION)
                ? withBinding(
                        OBJECT_VARIABLE,
                        objectTerm()
                                .asVariable(
                                        draft.variables().declare("resource", "object != null ? object : oldObject")))
                : this;
    }

    VariableScope withBinding(String name, Term value) {
        Map<String, Term> all = new HashMap<>(bindings);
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
