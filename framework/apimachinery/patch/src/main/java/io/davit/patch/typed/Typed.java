package io.davit.patch.typed;

import io.davit.patch.fields.FieldSet;
import io.davit.patch.fields.Values;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object with its type in one API version. Operations return new objects, which may share structure with this one.
 */
public record Typed(ObjectNode object, Type type, String apiVersion) {

    /** Returns all fields and list elements that the object sets. */
    public FieldSet fields() {
        return AppliedFields.collect(object, type);
    }

    /** Returns the fields that another state of the object adds, removes or modifies. */
    public Comparison compare(Typed next) {
        return Comparison.of(object, next.object, type);
    }

    /** Returns this object merged with an applied configuration. */
    public Typed merge(Typed applied) {
        return withObject(ApplyMerger.merge(object, applied.object, type));
    }

    /** Returns this object without these fields and elements. */
    public Typed without(FieldSet fields) {
        return withObject(FieldRemover.removeFields(object, fields, type));
    }

    /** Returns the set extended by all ancestors of its members that are declared fields. */
    public FieldSet withNamedFields(FieldSet fields) {
        return NamedFields.ensureNamedFieldsAreMembers(fields, type);
    }

    /** Adapts a set to changes between atomic and granular in the schema. */
    public FieldSet reconciled(FieldSet fields) {
        return SchemaChangeReconciler.reconcile(fields, type);
    }

    public boolean sameAs(Typed other) {
        return Values.same(object, other.object);
    }

    /** Returns the errors that prevent an apply: unknown fields, wrong types and duplicate elements. */
    public List<String> complaints() {
        return ApplyValidator.validate(object, type, false);
    }

    /** Like {@link #complaints}, but also rejects nulls, as required for objects that a CEL expression built. */
    public List<String> complaintsAlsoOfNulls() {
        return ApplyValidator.validate(object, type, true);
    }

    /** Returns the paths of the atomic maps and lists that this object sets. */
    public List<String> atomics() {
        return AtomicFields.find(object, type);
    }

    private Typed withObject(ObjectNode other) {
        return new Typed(other, type, apiVersion);
    }
}
