package io.davit.admission.migration;

import io.davit.admission.migration.JsonShape.Kind;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A place in the object that a mutation changes.
 *
 * @param value what is there before the mutation
 * @param pointerSegments the parts of its JSON Pointer
 * @param region the outermost field on the way that is optional or not an object; empty if there is none. Changes in
 *     different regions are independent.
 */
record PatchLocation(CelValue value, List<CelValue> pointerSegments, String region) {

    static PatchLocation root(CelValue object) {
        return new PatchLocation(object, List.of(), "");
    }

    PatchLocation field(CelValue name) {
        String text = name.constantString();
        CelValue child = value.field(name);
        if (value.kind() == Kind.ANY) {
            value.shape().requireKnown("the patch at " + pathExpr());
        }
        CelValue segment = text == null
                ? CelValue.of("jsonpatch.escapeKey(" + name.cel() + ")", Kind.NAME)
                : CelValue.constant(text.replace("~", "~0").replace("/", "~1"));
        boolean fixed = child.kind() == Kind.MAP && child.hasValueExpr().equals(Cel.TRUE);
        return new PatchLocation(
                child,
                childPointer(segment),
                region.isEmpty() && !fixed ? Objects.requireNonNullElse(text, "object") : region);
    }

    PatchLocation element(CelValue index, CelValue element) {
        return new PatchLocation(element, childPointer(index), region);
    }

    private List<CelValue> childPointer(CelValue segment) {
        return Stream.concat(pointerSegments.stream(), Stream.of(CelValue.constant("/"), segment))
                .toList();
    }

    String pathExpr() {
        return VariableTemplate.join(pointerSegments).cel();
    }

    Patch writePatch(String operation, String newValue) {
        return new Patch(
                Cel.TRUE,
                "[JSONPatch{op: '%s', path: %s, value: %s}]".formatted(operation, pathExpr(), newValue),
                Patch.Effect.WRITE,
                region);
    }

    Patch addPatch(String newValue) {
        return writePatch("add", newValue);
    }

    Patch createIfAbsent(String empty) {
        return new Patch(Cel.not(value.hasValueExpr()), addPatch(empty).operationsExpr(), Patch.Effect.PREPARE, region);
    }

    Patch removeIfPresent() {
        return new Patch(
                value.hasValueExpr(),
                "[JSONPatch{op: 'remove', path: " + pathExpr() + "}]",
                Patch.Effect.WRITE,
                region);
    }
}
