package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Translates Kyverno's {@code patchStrategicMerge}. As in Kustomize, the elements of a list that a patch lists come
 * first in the result. Unlike in Kyverno, those that it selects with anchors keep their position.
 *
 * @see <a href="https://kyverno.io/docs/policy-types/cluster-policy/mutate/#strategic-merge-patch">Strategic Merge Patch</a>
 */
final class StrategicMergeTranslator {

    private static final String NAME_FIELD = "name";
    private static final String NAME_ANCHOR = "(name)";

    private final VariableScope scope;
    private final MutateRuleTranslator.@Nullable ForEachLoop iteration;
    private final VariableTemplate template;

    /** @param condition what the anchors require of the enclosing list element, or else of the object */
    record Result(String condition, List<Patch> patches) {

        static Result of(Patch... patches) {
            return new Result(Cel.TRUE, List.of(patches));
        }

        Result and(Result other) {
            return new Result(
                    Cel.all(condition, other.condition),
                    Stream.concat(patches.stream(), other.patches.stream()).toList());
        }
    }

    StrategicMergeTranslator(VariableScope scope, MutateRuleTranslator.@Nullable ForEachLoop iteration) {
        this.scope = scope;
        this.iteration = iteration;
        this.template = new VariableTemplate(scope);
    }

    Result translate(JsonNode patch) {
        if (!patch.isObject()) {
            throw new NotConvertibleException("patchStrategicMerge must be an object");
        }
        return mergeFields(PatchLocation.root(scope.objectValue()), patch);
    }

    private Result mergeFields(PatchLocation map, JsonNode patch) {
        return patch.propertyStream()
                .map(each -> mergeField(map, each.getKey(), each.getValue()))
                .reduce(Result.of(), Result::and);
    }

    private Result mergeField(PatchLocation map, String key, JsonNode patch) {
        Anchor anchor = Anchor.parse(template.maskVariables(key));
        PatchLocation target = map.field(translateFieldName(anchor));
        if (anchor.type() != Anchor.Type.NONE && target.value().shape().presence() == JsonShape.Presence.NULLABLE) {
            target.value().shape().requireKnown("the anchor " + key);
            throw new NotConvertibleException(
                    "the anchor " + key + " is on a field that can be null; use preconditions");
        }
        return switch (anchor.type()) {
            case NONE ->
                patch.isObject()
                        ? mergeMap(target, patch)
                        : patch.isArray() ? mergeList(target, patch) : mergeScalar(target, patch);
            case ADD_IF_ABSENT -> {
                CelValue value = translateLiteral(patch);
                requireIndependentIterations(target, value.cel());
                yield Result.of(target.addPatch(value.cel())
                        .onlyIf(Cel.all(Cel.not(target.value().hasValueExpr()), value.hasValueExpr())));
            }
            case CONDITIONAL, GLOBAL -> {
                if (key.equals(NAME_ANCHOR)
                        && isElementName(patch)
                        && !Wildcards.mayContainWildcard(translateLiteral(patch))) {
                    yield new Result(JmesPath.equalExpr(target.value(), translateLiteral(patch)), List.of());
                }
                if (patch.isContainer() && hasUnconditionalValues(patch)) {
                    throw new NotConvertibleException(
                            "the anchor " + key + " has fields that are both a condition and a patch");
                }
                JsonNode pattern = patch.isContainer() ? patch : StringNode.valueOf(patch.asString(""));
                yield new Result(
                        new KyvernoPatternTranslator(template)
                                .match(target.value(), pattern)
                                .passedExpr(),
                        List.of());
            }
            default -> throw new NotConvertibleException("the anchor " + key + " is not valid in a patch");
        };
    }

    private CelValue translateFieldName(Anchor anchor) {
        if (anchor.field().startsWith("$")) {
            throw new NotConvertibleException("the directive " + anchor.field() + " is not supported here");
        }
        return template.translateMasked(anchor.field()).asText();
    }

    /** Returns whether anything is left of a patch after Kyverno has removed its conditions and empty objects. */
    private static boolean hasUnconditionalValues(JsonNode patch) {
        if (patch.isArray()) {
            return patch.isEmpty()
                    || patch.valueStream().anyMatch(each -> !Anchor.occursIn(each) && hasUnconditionalValues(each));
        }
        return !patch.isObject()
                || patch.propertyStream()
                        .anyMatch(each -> each.getValue().isContainer()
                                ? hasUnconditionalValues(each.getValue())
                                : Set.of(Anchor.Type.NONE, Anchor.Type.ADD_IF_ABSENT)
                                        .contains(Anchor.parse(each.getKey()).type()));
    }

    /** Returns a value that is not merged with an existing one. */
    private CelValue translateLiteral(JsonNode patch) {
        if (patch.isArray()
                ? Anchor.occursIn(patch)
                : Anchor.occursIn(patch, Anchor.Type.CONDITIONAL) || Anchor.occursIn(patch, Anchor.Type.GLOBAL)) {
            throw new NotConvertibleException("a value that is added as a whole has anchors");
        }
        if (!hasUnconditionalValues(patch)) {
            return CelValue.NULL;
        }
        if (patch.isObject()) {
            return CelValue.map(patch.propertyStream()
                    .filter(each -> hasUnconditionalValues(each.getValue()))
                    .map(each -> Map.entry(
                            translateFieldName(Anchor.parse(template.maskVariables(each.getKey()))),
                            translateLiteral(each.getValue())))
                    .toList());
        }
        return patch.isArray()
                ? CelValue.list(patch.valueStream()
                        .filter(StrategicMergeTranslator::hasUnconditionalValues)
                        .map(this::translateLiteral)
                        .toList())
                : VariableTemplate.translate(patch, scope).failingIfInvalid();
    }

    private Result mergeMap(PatchLocation target, JsonNode patch) {
        Result content = mergeFields(target, patch);
        boolean writes = content.patches.stream().anyMatch(each -> each.effect() == Patch.Effect.WRITE);
        return writes ? Result.of(target.createIfAbsent("{}")).and(content) : content;
    }

    private Result mergeScalar(PatchLocation target, JsonNode patch) {
        CelValue value = translateLiteral(patch);
        Kind kind = value.kind() == Kind.ANY ? target.value().kind() : value.kind();
        if (kind.isContainer() || kind == Kind.ANY) {
            throw new NotConvertibleException(
                    "the variable " + patch + " can be an object or a list, which cannot be merged");
        }
        requireIndependentIterations(target, value.hasValueExpr());
        return Result.of(
                target.addPatch(value.cel()).onlyIf(value.hasValueExpr()),
                target.removeIfPresent().onlyIf(Cel.not(value.hasValueExpr())));
    }

    /** Rejects a change that differs between iterations and would have to see the earlier ones. */
    private void requireIndependentIterations(PatchLocation target, String change) {
        if (iteration != null
                && iteration.loop().isUsedBy(change)
                && target.pointerSegments().stream().allMatch(each -> each.constantValue() != null)) {
            throw new NotConvertibleException(
                    "the iterations of a foreach depend on one another at " + target.pathExpr());
        }
    }

    private Result mergeList(PatchLocation list, JsonNode patch) {
        if (Anchor.occursIn(patch, Anchor.Type.GLOBAL)) {
            return globalAnchorCondition(list, patch);
        }
        JsonNode metadata = list.value().shape().openApiAttributes();
        // Kyverno has the schemas of the built-in kinds only, and replaces the lists of all others.
        boolean custom = scope.targets().stream().allMatch(scope.kindResolver()::isCustom);
        if (!custom
                && (list.value().kind() != Kind.LIST
                        || scope.targets().stream()
                                .anyMatch(each -> each.resource().equals(KindResolver.WILDCARD)
                                        || scope.kindResolver().isCustom(each)))) {
            throw new NotConvertibleException("the matched kinds do not all have the list " + list.pathExpr());
        }
        if (custom || !metadata.path("patchStrategy").toString().contains("merge")) {
            CelValue value = translateLiteral(patch);
            return Result.of(list.addPatch(value.cel()).onlyIf(value.hasValueExpr()));
        }
        String key = metadata.path("patchMergeKey").asString("");
        if (metadata.path("listMapKeys").size() > 1) {
            throw new NotConvertibleException(
                    "the list " + list.pathExpr() + " has several merge keys; use patchesJson6902");
        }
        if (Anchor.occursIn(patch)
                || (patch.size() == 1 && isCurrentElement(list, patch.path(0).path(NAME_FIELD)))) {
            if (patch.size() != 1 || !key.equals(NAME_FIELD) || !(patch.path(0) instanceof ObjectNode entry)) {
                throw new NotConvertibleException(
                        "anchors in " + list.pathExpr() + " need a single entry, and elements that are merged by name");
            }
            return updateElements(list, entry);
        }
        Result result = key.isEmpty() ? mergeScalars(list, translateLiteral(patch)) : mergeListByKey(list, patch, key);
        requireIndependentIterations(list, result.patches.getFirst().operationsExpr());
        return result;
    }

    /** An entry with a global anchor is only a condition, which one element must satisfy. */
    private Result globalAnchorCondition(PatchLocation list, JsonNode patch) {
        if (patch.size() != 1 || Anchor.occursIn(patch, Anchor.Type.CONDITIONAL)) {
            throw new NotConvertibleException(
                    "a global anchor in " + list.pathExpr() + " is combined with other entries or conditions");
        }
        CelLoop loop = new CelLoop(list.value());
        String satisfied =
                loop.exists(mergeFields(list.element(loop.index(), loop.element()), patch.path(0)).condition);
        // Kyverno also accepts an empty list, which built-in kinds omit.
        String empty = list.value().shape().openApiAttributes().isEmpty()
                ? list.value().testOrDefaultExpr(each -> Cel.call(each.cel(), "size") + " == 0", Cel.FALSE)
                : Cel.FALSE;
        return new Result(Cel.any(satisfied, empty), List.of());
    }

    private static Result mergeScalars(PatchLocation list, CelValue values) {
        CelLoop existing = new CelLoop(list.value());
        return Result.of(list.addPatch(Cel.concat(List.of(
                values.cel(),
                existing.filter(
                        Cel.not(JmesFunction.listContainsExpr(existing.element().cel(), values)))))));
    }

    /** Puts the patch's elements first, as they are or with only their key, and then sets their other fields. */
    private Result mergeListByKey(PatchLocation list, JsonNode patch, String key) {
        if (!patch.valueStream().allMatch(each -> each.hasNonNull(key))) {
            throw new NotConvertibleException("each entry of " + list.pathExpr() + " needs the merge key " + key);
        }
        CelLoop existing = new CelLoop(list.value());
        String elementKey = existing.element().field(key).cel();
        List<String> first = new ArrayList<>();
        Result content = Result.of();
        for (JsonNode entry : patch) {
            if (entry.deepCopy() instanceof ObjectNode others
                    && !entry.path("$patch").asString("").equals("delete")) {
                CelValue id = translateLiteral(others.remove(key));
                CelValue element = CelValue.of(
                                existing.filter(Cel.compare(elementKey, "==", id.cel())),
                                list.value().shape())
                        .element("0");
                content = content.and(
                        mergeFields(list.element(CelValue.constant(String.valueOf(first.size())), element), others));
                first.add(element.orElse("{" + Cel.stringLiteral(key) + ": " + id.cel() + "}"));
            }
        }
        CelValue keys = CelValue.list(patch.valueStream()
                .map(each -> translateLiteral(each.path(key)))
                .toList());
        return Result.of(list.addPatch(Cel.concat(List.of(
                        first.toString(), existing.filter(Cel.not(JmesFunction.listContainsExpr(elementKey, keys)))))))
                .and(content);
    }

    /** Returns whether a name is that of the element of a foreach over this list. */
    private boolean isCurrentElement(PatchLocation list, JsonNode name) {
        return iteration != null && iteration.loop().iteratesOver(list.value()) && isElementName(name);
    }

    private boolean isElementName(JsonNode name) {
        return iteration != null
                && VariableTemplate.translate(name, scope)
                        .cel()
                        .equals(iteration.loop().element().field(NAME_FIELD).cel());
    }

    /** Changes the existing elements that satisfy an entry's anchors. */
    private Result updateElements(PatchLocation list, ObjectNode entry) {
        requireUniformAnchors(entry);
        JsonNode name = entry.path(Anchor.occursIn(entry) ? NAME_ANCHOR : NAME_FIELD);
        ObjectNode patch = entry.deepCopy().without(NAME_FIELD);
        boolean current = isCurrentElement(list, name);
        if (current || name.asString("").matches("\\*|\\?\\*|\\*\\?")) {
            patch.remove(NAME_ANCHOR);
        }
        CelLoop loop = current && iteration != null ? iteration.loop() : new CelLoop(list.value());
        Result each = mergeFields(list.element(loop.index(), loop.element()), patch);

        List<Patch> patches = new ArrayList<>();
        if (current) {
            patches.add(
                    new Patch(each.condition, Patch.toExpression(each.patches), Patch.Effect.UPDATE, list.region()));
        } else {
            patches.addAll(Patch.repeatPerElement(each.patches, loop, each.condition, false));
        }
        if (!isElementName(name)) {
            requireIndependentIterations(list, Patch.toExpression(patches));
        }
        scope.draft()
                .addNote("keeps the order of " + list.region()
                        + ", whereas Kyverno moves the elements that it changes to the front");
        return new Result(Cel.TRUE, patches);
    }

    /** Kyverno resolves the inner anchors of an entry for the first element that it visits, and reuses that result. */
    private void requireUniformAnchors(ObjectNode entry) {
        CelValue name = VariableTemplate.translate(entry.path(NAME_ANCHOR), scope);
        boolean single = name.kind() == Kind.NAME || name.kind() == Kind.LITERAL;
        boolean direct =
                entry.propertyNames().stream().anyMatch(key -> Anchor.parse(key).type() == Anchor.Type.ADD_IF_ABSENT);
        if (direct || (!single && (Anchor.occursIn(entry, Anchor.Type.ADD_IF_ABSENT) || hasAnchoredList(entry)))) {
            throw new NotConvertibleException(
                    "Kyverno resolves +() and nested anchors in this list entry for one element and applies the result to the others; use foreach with preconditions");
        }
    }

    private static boolean hasAnchoredList(JsonNode patch) {
        return patch.isArray()
                ? Anchor.occursIn(patch)
                : patch.valueStream().anyMatch(StrategicMergeTranslator::hasAnchoredList);
    }
}
