package io.davit.test;

import com.fasterxml.jackson.databind.JsonNode;
import io.davit.operator.FieldConversion;
import io.davit.operator.plan.VersionSchema;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the schemas of two versions, and finds what a {@link FieldConversion} should have declared. */
record UncoveredDifferences(VersionSchema source, VersionSchema target, List<FieldConversion.Rule> rules) {

    static List<String> find(CustomResourceDefinition crd, FieldConversion<?, ?> conversion) {
        VersionSchema older = VersionSchema.find(crd, HasMetadata.getVersion(conversion.older()))
                .orElseThrow();
        VersionSchema newer = VersionSchema.find(crd, HasMetadata.getVersion(conversion.newer()))
                .orElseThrow();
        var forward = new UncoveredDifferences(older, newer, conversion.rules());
        var backward = new UncoveredDifferences(
                newer,
                older,
                conversion.rules().stream().map(FieldConversion.Rule::reversed).toList());
        return Stream.of(
                        forward.unknownPaths(),
                        backward.unknownPaths(),
                        forward.changedTypes(),
                        forward.unsetRequiredFields(),
                        backward.unsetRequiredFields(),
                        forward.fieldsInUnkeyedLists(),
                        backward.fieldsInUnkeyedLists(),
                        forward.possibleRenames(backward, conversion.droppedPaths()))
                .flatMap(differences -> differences)
                .toList();
    }

    private Stream<String> unknownPaths() {
        return rules.stream()
                .map(FieldConversion.Rule::from)
                .filter(path -> !source.fields().containsKey(path))
                .map(path -> "the schema of %s has no field %s".formatted(source.name(), path));
    }

    private Stream<String> changedTypes() {
        return copiedPaths()
                .flatMap(path -> counterpartOf(path)
                        .map(UncoveredDifferences::describeType)
                        .filter(type -> !type.equals(describeType(field(path))))
                        .map(type -> "%s is %s in %s, but %s in %s; declare convert(…)"
                                .formatted(path, describeType(field(path)), source.name(), type, target.name()))
                        .stream());
    }

    private Stream<String> unsetRequiredFields() {
        return unmatchedPaths()
                .filter(path -> field(path).required())
                .map(path ->
                        "%s is required in %s, but %s has no value for it; declare rename(…), or give it a @Default"
                                .formatted(path, source.name(), target.name()));
    }

    private Stream<String> fieldsInUnkeyedLists() {
        return unmatchedPaths()
                .filter(path -> !VersionSchema.isWithin(path, "status"))
                .flatMap(path -> Stream.iterate(
                                field(path).parent(),
                                each -> !each.isEmpty(),
                                each -> field(each).parent())
                        .filter(this::isUnkeyedList)
                        .map(list ->
                                "only %s has %s, and no key identifies its element after an edit in %s; give %s @ListKeys, or add the field to %3$s"
                                        .formatted(source.name(), path, target.name(), list)));
    }

    /** Only a key that both versions have identifies an element. By convention, it is the name. */
    private boolean isUnkeyedList(String path) {
        List<String> declared = field(path).schema().getXKubernetesListMapKeys();
        return field(path).type().equals("array")
                && (declared.isEmpty() ? Stream.of("name") : declared.stream())
                        .map(key -> path + "[*]." + key)
                        .noneMatch(key -> source.fields().containsKey(key) && !isUnmatched(key));
    }

    private Stream<String> possibleRenames(UncoveredDifferences backward, List<String> droppedPaths) {
        return unmatchedPaths()
                .filter(path -> !droppedPaths.contains(path))
                .flatMap(path -> backward.copiedPaths()
                        .filter(added ->
                                backward.isUnmatched(added) && backward.mayBeSuccessor(added, path, field(path)))
                        .limit(1)
                        .map(added ->
                                "only %s has %s, and only %s has %s; declare rename(\"%2$s\", \"%4$s\") or dropped(\"%2$s\")"
                                        .formatted(source.name(), path, target.name(), added)));
    }

    private boolean mayBeSuccessor(String path, String formerPath, VersionSchema.Field former) {
        return field(path).type().equals(former.type())
                && VersionSchema.isWithin(path, "status") == VersionSchema.isWithin(formerPath, "status");
    }

    private Stream<String> copiedPaths() {
        return source.fields().keySet().stream()
                .filter(path -> rules.stream()
                        .noneMatch(rule -> rule.forward() != null && VersionSchema.isWithin(path, rule.from())));
    }

    /** Returns the outermost fields that only the source version has. */
    private Stream<String> unmatchedPaths() {
        return copiedPaths()
                .filter(path -> isUnmatched(path) && !isUnmatched(field(path).parent()));
    }

    private boolean isUnmatched(String path) {
        return counterpartOf(path).isEmpty()
                && rules.stream().noneMatch(rule -> VersionSchema.isWithin(rule.from(), path));
    }

    /** A field of the same name is not the counterpart if a rule gives it another value. */
    private Optional<VersionSchema.Field> counterpartOf(String path) {
        String moved = VersionSchema.pathAfter(rules, path);
        String back = VersionSchema.pathAfter(
                rules.stream().map(FieldConversion.Rule::reversed).toList(), moved);
        return Optional.ofNullable(back.equals(path) ? target.fields().get(moved) : null);
    }

    private VersionSchema.Field field(String path) {
        return Objects.requireNonNull(source.fields().get(path));
    }

    private static String describeType(VersionSchema.Field field) {
        JSONSchemaProps schema = field.schema();
        if (!schema.getEnum().isEmpty()) {
            return "one of "
                    + schema.getEnum().stream().map(JsonNode::asText).sorted().toList();
        }
        return schema.getFormat() == null ? field.type() : "%s (%s)".formatted(field.type(), schema.getFormat());
    }
}
