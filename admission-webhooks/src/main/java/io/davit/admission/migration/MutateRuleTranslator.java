package io.davit.admission.migration;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a Kyverno mutate rule into JSON Patch mutations. Apply configurations would order lists differently, and
 * can neither remove a field nor replace an atomic list.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/mutate/">Mutate Rules</a>
 */
final class MutateRuleTranslator {

    private static final String STRATEGIC_MERGE_FIELD = "patchStrategicMerge";
    private static final String JSON_PATCH_FIELD = "patchesJson6902";
    private static final String FOREACH_FIELD = "foreach";
    private static final String PRECONDITIONS_FIELD = "preconditions";
    private static final List<String> MUTATION_TYPES = List.of(STRATEGIC_MERGE_FIELD, JSON_PATCH_FIELD, FOREACH_FIELD);
    private static final Pattern CONTAINER_LISTS_PATTERN =
            Pattern.compile("request\\.object\\.spec\\.\\[((?:\\w*[cC]ontainers,?)+)]\\[]");

    /**
     * A {@code foreach} declaration.
     *
     * @param precondition the preconditions for an element
     */
    record ForEachLoop(CelLoop loop, String precondition, boolean descending) {}

    private MutateRuleTranslator() {}

    static void translate(JsonNode mutate, Condition preconditions, VariableScope scope) {
        if (Fields.isSet(mutate.path("targets"))) {
            throw new NotConvertibleException(
                    "with mutate.targets, it changes existing objects; write an operator instead");
        }
        Fields.rejectUnknownFields(
                mutate,
                "mutate",
                STRATEGIC_MERGE_FIELD,
                JSON_PATCH_FIELD,
                FOREACH_FIELD,
                "mutateExistingOnPolicyUpdate");
        PolicyDraft draft = scope.draft();
        draft.spec().put("reinvocationPolicy", "Never");
        Condition applies = preconditions.andThen(variablesResolveCondition(mutate, scope));
        draft.addMatchCondition(PRECONDITIONS_FIELD, applies.toExprFailingIfInvalid());
        switch (Fields.requireOneOf(mutate, MUTATION_TYPES)) {
            case STRATEGIC_MERGE_FIELD -> {
                StrategicMergeTranslator.Result result =
                        new StrategicMergeTranslator(scope, null).translate(mutate.path(STRATEGIC_MERGE_FIELD));
                // A false condition would outweigh the error of the preconditions.
                draft.addMatchCondition("anchors", Cel.implies(applies.validityExpr(), result.condition()));
                addMutation(result.patches(), draft);
            }
            case JSON_PATCH_FIELD ->
                addMutation(new JsonPatchTranslator(scope, null).translate(mutate.path(JSON_PATCH_FIELD)), draft);
            default -> translateForEachEntries(Fields.list(mutate, FOREACH_FIELD), scope);
        }
    }

    /**
     * Each declaration sees the changes of the earlier ones, but the context does not. Variables are evaluated again
     * for each mutation, so independent declarations share one.
     */
    private static void translateForEachEntries(List<JsonNode> declarations, VariableScope scope) {
        PolicyDraft draft = scope.draft();
        List<Patch> applied = new ArrayList<>();
        List<Patch> pending = new ArrayList<>();
        for (JsonNode each : declarations.stream()
                .flatMap(MutateRuleTranslator::splitByContainerList)
                .toList()) {
            List<Patch> patches = translateForEach(each, scope);
            String expression = Patch.toExpression(patches);
            if (dependsOn(expression, pending)) {
                addMutation(pending, draft);
                applied.addAll(pending);
                pending.clear();
            }
            if (DraftVariables.findReferences(expression).stream()
                    .anyMatch(variable -> dependsOn(draft.variables().inline(variable, draft.spec()), applied))) {
                throw new NotConvertibleException(
                        "a foreach declaration reads a variable whose source an earlier one changes");
            }
            pending.addAll(patches);
        }
        addMutation(pending, draft);
    }

    /** Container names are unique in a pod, so a loop over all containers that patches each by name needs no inner loop. */
    private static Stream<JsonNode> splitByContainerList(JsonNode declaration) {
        Matcher lists = CONTAINER_LISTS_PATTERN.matcher(
                declaration.path("list").asString("").replace(" ", ""));
        JsonNode spec = declaration.path(STRATEGIC_MERGE_FIELD).path("spec");
        boolean patchesOnlyTheElement = lists.matches()
                && declaration.path(STRATEGIC_MERGE_FIELD).size() == 1
                && !spec.isEmpty()
                && List.of(lists.group(1).split(",", -1)).containsAll(spec.propertyNames())
                && spec.valueStream()
                        .allMatch(each -> each.at("/0/(name)")
                                .asString("")
                                .replace(" ", "")
                                .equals("{{element.name}}"))
                && !declaration.toString().contains("elementIndex");
        if (!patchesOnlyTheElement) {
            return Stream.of(declaration);
        }
        return spec.propertyNames().stream().map(list -> {
            ObjectNode copy = ((ObjectNode) declaration).deepCopy().put("list", "request.object.spec." + list + "[]");
            copy.withObjectProperty(STRATEGIC_MERGE_FIELD)
                    .withObjectProperty("spec")
                    .retain(list);
            return copy;
        });
    }

    /** Kyverno substitutes all variables first, also in the parts of a patch that anchors then skip. */
    private static Condition variablesResolveCondition(JsonNode owner, VariableScope scope) {
        JsonNode patch = owner.path(STRATEGIC_MERGE_FIELD);
        return new Condition(
                Anchor.occursIn(patch) ? VariableTemplate.canSubstituteExpr(patch, scope) : Cel.TRUE, Cel.TRUE);
    }

    private static boolean dependsOn(String expression, List<Patch> patches) {
        return patches.stream().anyMatch(each -> CelSyntax.mentionsField(expression, each.region()));
    }

    private static void addMutation(List<Patch> patches, PolicyDraft draft) {
        String expression = Patch.toExpression(patches);
        if (expression.equals(Cel.EMPTY_LIST)) {
            throw new NotConvertibleException("its patch never changes anything");
        }
        draft.spec()
                .withArrayProperty("mutations")
                .addObject()
                .put("patchType", "JSONPatch")
                .putObject("jsonPatch")
                .put("expression", CelFormatter.format(expression));
    }

    private static List<Patch> translateForEach(JsonNode declaration, VariableScope outer) {
        Fields.rejectUnknownFields(
                declaration,
                FOREACH_FIELD,
                "list",
                "order",
                "context",
                PRECONDITIONS_FIELD,
                STRATEGIC_MERGE_FIELD,
                JSON_PATCH_FIELD,
                FOREACH_FIELD);
        String type = Fields.requireOneOf(declaration, MUTATION_TYPES);
        CelValue list = ValidateRuleTranslator.translateList(declaration, outer).withMissingAsError();
        CelLoop loop = new CelLoop(CelLoop.asList(list));
        VariableScope scope = KyvernoContextTranslator.addToScope(outer.enterLoop(loop), declaration);
        boolean descending = declaration
                .path("order")
                .asString(type.equals(STRATEGIC_MERGE_FIELD) ? "Descending" : "")
                .equals("Descending");
        String selected = Cel.all(
                loop.element().hasValueExpr(),
                Condition.of(declaration.path(PRECONDITIONS_FIELD), scope)
                        .andThen(variablesResolveCondition(declaration, scope))
                        .toExprFailingIfInvalid());
        ForEachLoop iteration = new ForEachLoop(loop, selected, descending);
        List<Patch> patches;
        if (type.equals(STRATEGIC_MERGE_FIELD)) {
            if (outer.depth() > 0 || !descending) {
                throw new NotConvertibleException(
                        STRATEGIC_MERGE_FIELD + " is not supported in a nested or ascending foreach");
            }
            StrategicMergeTranslator.Result result =
                    new StrategicMergeTranslator(scope, iteration).translate(declaration.path(STRATEGIC_MERGE_FIELD));
            if (!result.condition().equals(Cel.TRUE)) {
                throw new NotConvertibleException(
                        "in a foreach, conditional anchors are supported only in lists; use preconditions");
            }
            patches = result.patches();
        } else if (type.equals(JSON_PATCH_FIELD)) {
            patches = new JsonPatchTranslator(scope, iteration).translate(declaration.path(JSON_PATCH_FIELD));
        } else if (Fields.list(declaration, FOREACH_FIELD).size() == 1) {
            patches = translateForEach(declaration.path(FOREACH_FIELD).path(0), scope);
        } else {
            throw new NotConvertibleException("a nested foreach is supported only with one declaration");
        }
        return repeatPerElement(patches, iteration, type.equals(STRATEGIC_MERGE_FIELD));
    }

    /** All operations are computed from the unchanged object, so those that must not repeat are taken out of the loop. */
    private static List<Patch> repeatPerElement(List<Patch> patches, ForEachLoop iteration, boolean idempotent) {
        CelLoop loop = iteration.loop;
        List<Patch> before = new ArrayList<>();
        List<Patch> body = new ArrayList<>();

        for (Patch each : patches) {
            boolean varies = loop.isUsedBy(each.condition());
            if (loop.isUsedBy(each.operationsExpr())
                    || !(each.effect() == Patch.Effect.PREPARE || (idempotent && !varies))) {
                body.add(each);
            } else {
                String condition = varies
                        ? loop.exists(Cel.all(iteration.precondition, each.condition()))
                        : Cel.all(each.condition(), loop.exists(iteration.precondition));
                before.add(new Patch(condition, each.operationsExpr(), each.effect(), each.region()));
            }
        }
        boolean ordered = !idempotent || body.stream().anyMatch(each -> each.effect() == Patch.Effect.WRITE);
        return Stream.of(
                        before,
                        Patch.repeatPerElement(body, loop, iteration.precondition, iteration.descending && ordered))
                .flatMap(List::stream)
                .toList();
    }
}
