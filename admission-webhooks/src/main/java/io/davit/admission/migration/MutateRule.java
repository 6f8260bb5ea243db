package io.davit.admission.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Translates a Kyverno mutate rule into JSON Patch mutations. Apply configurations would order lists differently, and
 * can neither remove a field nor replace an atomic list.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/mutate/">Mutate Rules</a>
 */
final class MutateRule {

    private static final String MERGE = "patchStrategicMerge";
    private static final String JSON_PATCH = "patchesJson6902";
    private static final String FOREACH = "foreach";
    private static final String PRECONDITIONS = "preconditions";
    private static final List<String> TYPES = List.of(MERGE, JSON_PATCH, FOREACH);

    /**
     * A {@code foreach} declaration.
     *
     * @param precondition the preconditions for an element
     */
    record Iteration(Loop loop, String precondition, boolean descending) {}

    private MutateRule() {}

    static void translate(JsonNode mutate, Condition preconditions, Scope scope) {
        if (Fields.isSet(mutate.path("targets"))) {
            throw new NotConvertibleException(
                    "with mutate.targets, it changes existing objects; write an operator instead");
        }
        Fields.allowOnly(mutate, "mutate", MERGE, JSON_PATCH, FOREACH, "mutateExistingOnPolicyUpdate");
        PolicyDraft draft = scope.draft();
        draft.spec().put("reinvocationPolicy", "Never");
        Condition applies = preconditions.andThen(substitutionCondition(mutate, scope));
        draft.addMatchCondition(PRECONDITIONS, applies.orFailure());
        switch (Fields.oneOf(mutate, TYPES)) {
            case MERGE -> {
                StrategicMerge.Result result = new StrategicMerge(scope, null).translate(mutate.path(MERGE));
                // A false condition would outweigh the error of the preconditions.
                draft.addMatchCondition("anchors", Cel.implies(applies.validityExpr(), result.condition()));
                addMutation(result.patches(), draft);
            }
            case JSON_PATCH -> addMutation(new JsonPatches(scope, null).translate(mutate.path(JSON_PATCH)), draft);
            default -> translateDeclarations(Fields.list(mutate, FOREACH), scope);
        }
    }

    /**
     * Each declaration sees the changes of the earlier ones, but the context does not. Variables are evaluated again
     * for each mutation, so independent declarations share one.
     */
    private static void translateDeclarations(List<JsonNode> declarations, Scope scope) {
        PolicyDraft draft = scope.draft();
        List<Patch> applied = new ArrayList<>();
        List<Patch> pending = new ArrayList<>();
        for (JsonNode each : declarations) {
            List<Patch> patches = translateForEach(each, scope);
            String expression = Patch.expression(patches);
            if (dependsOn(expression, pending)) {
                addMutation(pending, draft);
                applied.addAll(pending);
                pending.clear();
            }
            if (DraftVariables.referencesIn(expression).stream()
                    .anyMatch(variable -> dependsOn(draft.variables().inline(variable, draft.spec()), applied))) {
                throw new NotConvertibleException(
                        "a foreach declaration reads a variable whose source an earlier one changes");
            }
            pending.addAll(patches);
        }
        addMutation(pending, draft);
    }

    /** Kyverno substitutes all variables first, also in the parts of a patch that anchors then skip. */
    private static Condition substitutionCondition(JsonNode owner, Scope scope) {
        JsonNode patch = owner.path(MERGE);
        return new Condition(Anchor.occursIn(patch) ? Template.canSubstituteExpr(patch, scope) : Cel.TRUE, Cel.TRUE);
    }

    private static boolean dependsOn(String expression, List<Patch> patches) {
        return patches.stream().anyMatch(each -> CelSyntax.mentionsField(expression, each.region()));
    }

    private static void addMutation(List<Patch> patches, PolicyDraft draft) {
        String expression = Patch.expression(patches);
        if (expression.equals(Cel.EMPTY_LIST)) {
            throw new NotConvertibleException("its patch never changes anything");
        }
        draft.spec()
                .withArrayProperty("mutations")
                .addObject()
                .put("patchType", "JSONPatch")
                .putObject("jsonPatch")
                .put("expression", CelLayout.format(expression));
    }

    private static List<Patch> translateForEach(JsonNode declaration, Scope outer) {
        Fields.allowOnly(declaration, FOREACH, "list", "order", "context", PRECONDITIONS, MERGE, JSON_PATCH, FOREACH);
        String type = Fields.oneOf(declaration, TYPES);
        Term list = ValidateRule.translateList(declaration, outer).strict();
        Loop loop = new Loop(Loop.asList(list));
        Scope scope = ContextEntries.addTo(outer.enterLoop(loop), declaration);
        boolean descending = declaration
                .path("order")
                .asString(type.equals(MERGE) ? "Descending" : "")
                .equals("Descending");
        String selected = Cel.all(
                loop.element().presentExpr(),
                Condition.of(declaration.path(PRECONDITIONS), scope)
                        .andThen(substitutionCondition(declaration, scope))
                        .orFailure());
        Iteration iteration = new Iteration(loop, selected, descending);
        List<Patch> patches;
        if (type.equals(MERGE)) {
            if (outer.depth() > 0 || !descending) {
                throw new NotConvertibleException(MERGE + " is not supported in a nested or ascending foreach");
            }
            StrategicMerge.Result result = new StrategicMerge(scope, iteration).translate(declaration.path(MERGE));
            if (!result.condition().equals(Cel.TRUE)) {
                throw new NotConvertibleException(
                        "in a foreach, conditional anchors are supported only in lists; use preconditions");
            }
            patches = result.patches();
        } else if (type.equals(JSON_PATCH)) {
            patches = new JsonPatches(scope, iteration).translate(declaration.path(JSON_PATCH));
        } else if (Fields.list(declaration, FOREACH).size() == 1) {
            patches = translateForEach(declaration.path(FOREACH).path(0), scope);
        } else {
            throw new NotConvertibleException("a nested foreach is supported only with one declaration");
        }
        return repeatPerElement(patches, iteration, type.equals(MERGE));
    }

    /** All operations are computed from the unchanged object, so those that must not repeat are taken out of the loop. */
    private static List<Patch> repeatPerElement(List<Patch> patches, Iteration iteration, boolean idempotent) {
        Loop loop = iteration.loop;
        List<Patch> before = new ArrayList<>();
        List<Patch> body = new ArrayList<>();
        List<Patch> after = new ArrayList<>();
        for (Patch each : patches) {
            boolean varies = loop.isUsedBy(each.condition());
            if (loop.isUsedBy(each.operations())
                    || !(each.effect() == Patch.Effect.PREPARE || (idempotent && !varies))) {
                body.add(each);
            } else {
                String condition = varies
                        ? loop.exists(Cel.all(iteration.precondition, each.condition()))
                        : Cel.all(each.condition(), loop.exists(iteration.precondition));
                (each.effect() == Patch.Effect.REORDER ? after : before)
                        .add(new Patch(condition, each.operations(), each.effect(), each.region()));
            }
        }
        boolean ordered = !idempotent || body.stream().anyMatch(each -> each.effect() == Patch.Effect.WRITE);
        return Stream.of(
                        before,
                        Patch.repeatPerElement(body, loop, iteration.precondition, iteration.descending && ordered),
                        after)
                .flatMap(List::stream)
                .toList();
    }
}
