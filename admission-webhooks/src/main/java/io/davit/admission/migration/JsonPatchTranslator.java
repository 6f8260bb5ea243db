package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import io.davit.kinds.codec.YamlBody;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Translates Kyverno's {@code patchesJson6902}. Unlike RFC 6902, {@code add} creates missing parents, and {@code
 * remove} ignores a missing value.
 */
final class JsonPatchTranslator {

    private static final Pattern QUOTED_VARIABLE_PATTERN = Pattern.compile("(?<=['\"])__variable\\d+__(?=['\"])");

    private final VariableScope scope;
    private final MutateRuleTranslator.@Nullable ForEachLoop iteration;
    private final VariableTemplate template;
    private final List<Patch> patches = new ArrayList<>();

    /** The paths that earlier operations have set or removed, and the lists whose elements they have shifted. */
    private final Set<String> replacedPaths = new HashSet<>();

    private final Set<String> listsWithShiftedIndexes = new HashSet<>();

    JsonPatchTranslator(VariableScope scope, MutateRuleTranslator.@Nullable ForEachLoop iteration) {
        this.scope = scope;
        this.iteration = iteration;
        this.template = new VariableTemplate(scope);
    }

    List<Patch> translate(JsonNode patchYaml) {
        // Kyverno substitutes variables before it parses the YAML, so quotes turn any value into a string.
        String masked = QUOTED_VARIABLE_PATTERN
                .matcher(template.maskVariables(patchYaml.asString("")))
                .replaceAll(each -> template.addPlaceholder(
                        template.translateMasked(each.group()).asText()));
        JsonNode operations;
        try {
            operations = YamlBody.read(masked.getBytes(StandardCharsets.UTF_8)).root();
        } catch (YamlBody.InvalidYamlException e) {
            throw new NotConvertibleException("patchesJson6902 is not valid YAML: " + e.message());
        }
        if (!operations.isArray()) {
            throw new NotConvertibleException("patchesJson6902 must be a string that contains a list of operations");
        }
        operations.forEach(this::translateOperation);
        return patches;
    }

    private void translateOperation(JsonNode operation) {
        String op = operation.path("op").asString("");
        String path = operation.path("path").asString("");
        if (!op.matches("add|replace|remove") || !path.startsWith("/")) {
            throw new NotConvertibleException(
                    "patchesJson6902 is supported only with add, replace and remove, and paths that start with /");
        }
        List<CelValue> segments = Stream.of(path.substring(1).split("/", -1))
                .map(this::translateSegment)
                .toList();
        PatchLocation parent = PatchLocation.root(scope.objectValue());
        PatchLocation target = parent;
        boolean stale = false;
        boolean isElement = false;
        for (CelValue segment : segments) {
            if (stale) {
                throw dependentOperationError();
            }
            parent = target;
            isElement = parent.value().kind() != Kind.MAP && isIndex(segment);
            Patch creation = parent.createIfAbsent(isElement ? Cel.EMPTY_LIST : "{}");
            if (op.equals("add") && !replacedPaths.contains(parent.pathExpr()) && !patches.contains(creation)) {
                patches.add(creation);
            }
            stale = replacedPaths.contains(parent.pathExpr()) || listsWithShiftedIndexes.contains(parent.pathExpr());
            target = isElement ? elementLocation(parent, segment) : parent.field(segment.asText());
        }
        if (!op.equals("add")
                && (stale
                        || replacedPaths.contains(target.pathExpr())
                        || listsWithShiftedIndexes.contains(target.pathExpr()))) {
            throw dependentOperationError();
        }
        if (op.equals("remove")) {
            requireDistinctRemovals(target, segments.getLast(), isElement);
            patches.add(target.removeIfPresent());
        } else {
            CelValue value = VariableTemplate.translateTree(operation.path("value"), template::translateMasked)
                    .failingIfInvalid();
            // Kubernetes would replace a missing field, but Kyverno reports an error.
            patches.add(target.writePatch(
                    op,
                    Cel.failUnless(
                            op.equals("add") ? Cel.TRUE : target.value().hasValueExpr(),
                            value.hasValueExpr().equals(Cel.TRUE) ? value.cel() : value.dynExpr())));
            replacedPaths.add(target.pathExpr());
        }
        if (op.equals("remove") || (isElement && op.equals("add"))) {
            listsWithShiftedIndexes.add(isElement ? parent.pathExpr() : target.pathExpr());
        }
    }

    private static NotConvertibleException dependentOperationError() {
        return new NotConvertibleException(
                "an operation of patchesJson6902 depends on an earlier one; use separate rules");
    }

    private void requireDistinctRemovals(PatchLocation target, CelValue last, boolean isElement) {
        if (iteration != null
                && (!iteration.loop().isUsedBy(target.pathExpr())
                        || (isElement && iteration.loop().isUsedBy(last.cel()) && !iteration.descending()))) {
            throw new NotConvertibleException(
                    "a foreach must remove a different path for each element, and list elements with order: Descending");
        }
    }

    private CelValue translateSegment(String masked) {
        CelValue segment = template.translateMasked(masked.replace("~1", "/").replace("~0", "~"));
        if (template.variablesIn(masked).stream().anyMatch(Wildcards::mayContainWildcard)) {
            throw new NotConvertibleException(
                    "a variable in a path of patchesJson6902 must be an index, a name or a label value");
        }
        return segment;
    }

    private static boolean isIndex(CelValue segment) {
        return segment.kind() == Kind.NUMBER
                || (segment.constantString() instanceof String text && text.matches("-|-?\\d{1,9}"));
    }

    private PatchLocation elementLocation(PatchLocation list, CelValue index) {
        if (iteration != null
                && index.cel().equals(iteration.loop().index().cel())
                && iteration.loop().iteratesOver(list.value())) {
            return list.element(index, iteration.loop().element());
        }
        String text = index.constantString();
        return list.element(
                index, "-".equals(text) ? CelValue.MISSING : list.value().element(text == null ? index.cel() : text));
    }
}
