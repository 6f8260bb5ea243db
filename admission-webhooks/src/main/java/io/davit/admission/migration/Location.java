package io.davit.admission.migration;

import io.davit.admission.migration.Shape.Kind;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A place in the object that a mutation changes.
 *
 * @param value what is there before the mutation
 * @param pointer the parts of its JSON Pointer
 * @param region the outermost field on the way that is optional or not an object; empty if there is none. Changes in
 *     different regions are independent.
 */
record Location(Term value, List<Term> pointer, String region) {

    static Location root(Term object) {
        return new Location(object, List.of(), "");
    }

    Location field(Term name) {
        String text = name.constantText();
        Term child = value.field(name);
        if (value.kind() == Kind.ANY) {
            value.shape().requireKnown("the patch at " + path());
        }
        Term segment = text == null
                ? Term.of("jsonpatch.escapeKey(" + name.cel() + ")", Kind.NAME)
                : Term.constant(text.replace("~", "~0").replace("/", "~1"));
        boolean fixed = child.kind() == Kind.MAP && child.presentExpr().equals(Cel.TRUE);
        return new Location(
                child,
                childPointer(segment),
                region.isEmpty() && !fixed ? Objects.requireNonNullElse(text, "object") : region);
    }

    Location element(Term index, Term element) {
        return new Location(element, childPointer(index), region);
    }

    private List<Term> childPointer(Term segment) {
        return Stream.concat(pointer.stream(), Stream.of(Term.constant("/"), segment))
                .toList();
    }

    String path() {
        return Template.join(pointer).cel();
    }

    Patch write(String operation, String newValue) {
        return new Patch(
                Cel.TRUE,
                "[JSONPatch{op: '%s', path: %s, value: %s}]".formatted(operation, path(), newValue),
                Patch.Effect.WRITE,
                region);
    }

    Patch add(String newValue) {
        return write("add", newValue);
    }

    Patch createIfAbsent(String empty) {
        return new Patch(Cel.not(value.presentExpr()), add(empty).operations(), Patch.Effect.PREPARE, region);
    }

    Patch removeIfPresent() {
        return new Patch(
                value.presentExpr(), "[JSONPatch{op: 'remove', path: " + path() + "}]", Patch.Effect.WRITE, region);
    }
}
