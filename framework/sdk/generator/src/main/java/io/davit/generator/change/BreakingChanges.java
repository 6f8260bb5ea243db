package io.davit.generator.change;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.SelectableField;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares CRDs with those of the previous release. */
public final class BreakingChanges {

    private final List<BreakingChange> changes = new ArrayList<>();

    private BreakingChanges() {}

    /**
     * Returns the breaking changes caused by replacing the old CRDs with the new ones, in the order of the old ones.
     */
    public static List<BreakingChange> between(
            Collection<CustomResourceDefinition> before, Collection<CustomResourceDefinition> after) {
        BreakingChanges changes = new BreakingChanges();
        Map<String, CustomResourceDefinition> byName =
                after.stream().collect(Collectors.toMap(crd -> crd.getMetadata().getName(), Function.identity()));
        before.forEach(
                crd -> changes.compareCrds(crd, byName.get(crd.getMetadata().getName())));
        return List.copyOf(changes.changes);
    }

    private void compareCrds(
            CustomResourceDefinition before, @org.jspecify.annotations.Nullable CustomResourceDefinition after) {
        String name = before.getMetadata().getName();
        if (after == null) {
            addChange(
                    name,
                    "was removed, so its resources are no longer reconciled",
                    "keep the class until no cluster has any");
            return;
        }
        if (!Objects.equals(before.getSpec().getScope(), after.getSpec().getScope())) {
            addChange(
                    name,
                    "changes its scope to %s, which the API server rejects"
                            .formatted(after.getSpec().getScope()),
                    "define a new kind");
        }
        if (!before.getSpec()
                .getNames()
                .getKind()
                .equals(after.getSpec().getNames().getKind())) {
            addChange(
                    name,
                    "changes its kind to %s, which the API server rejects"
                            .formatted(after.getSpec().getNames().getKind()),
                    "annotate the class with @Kind(\"%s\")"
                            .formatted(before.getSpec().getNames().getKind()));
        }
        before.getSpec().getVersions().forEach(version -> compareVersion(name, version, after));
        after.getSpec().getVersions().stream()
                .filter(version -> Boolean.TRUE.equals(version.getStorage()))
                .map(CustomResourceDefinitionVersion::getName)
                .filter(storage -> before.getSpec().getVersions().stream()
                        .noneMatch(version -> version.getName().equals(storage)))
                .forEach(storage -> addChange(
                        name + " " + storage,
                        "is new and already the storage version, so a rollback would leave the objects unreadable",
                        "release it with @Version(storage = false) first"));
    }

    private void compareVersion(String name, CustomResourceDefinitionVersion before, CustomResourceDefinition crd) {
        String location = name + " " + before.getName();
        Optional<CustomResourceDefinitionVersion> matchingVersion = crd.getSpec().getVersions().stream()
                .filter(version -> version.getName().equals(before.getName()))
                .findFirst();
        if (matchingVersion.isEmpty() && Boolean.TRUE.equals(before.getStorage())) {
            addChange(
                    location,
                    "was removed, but objects are stored in this version",
                    "keep it with @Version(storage = false) until every cluster has migrated them");
            return;
        }
        if (Boolean.TRUE.equals(before.getServed())
                && !Boolean.TRUE.equals(before.getDeprecated())
                && matchingVersion
                        .filter(version -> Boolean.TRUE.equals(version.getServed()))
                        .isEmpty()) {
            addChange(
                    location, "is no longer served", "set @Version(deprecated = true), and remove it a release later");
        }
        matchingVersion.ifPresent(after -> {
            new SchemaComparison(location, changes).compare(schemaOf(before), schemaOf(after));
            compareSubresources(location, before, after);
        });
    }

    private void compareSubresources(
            String location, CustomResourceDefinitionVersion before, CustomResourceDefinitionVersion after) {
        if (hasScale(before) && !hasScale(after)) {
            addChange(
                    location,
                    "loses its scale subresource, which breaks autoscalers",
                    "keep @SpecReplicas and @StatusReplicas");
        }
        before.getSelectableFields().stream()
                .map(SelectableField::getJsonPath)
                .filter(path -> after.getSelectableFields().stream()
                        .noneMatch(field -> field.getJsonPath().equals(path)))
                .forEach(path -> addChange(
                        location + " " + path.substring(1),
                        "is no longer a selectable field",
                        "keep @SelectableField"));
    }

    private static boolean hasScale(CustomResourceDefinitionVersion version) {
        return version.getSubresources() != null && version.getSubresources().getScale() != null;
    }

    private static JSONSchemaProps schemaOf(CustomResourceDefinitionVersion version) {
        return version.getSchema() == null || version.getSchema().getOpenAPIV3Schema() == null
                ? new JSONSchemaProps()
                : version.getSchema().getOpenAPIV3Schema();
    }

    private void addChange(String location, String problem, String remedy) {
        changes.add(new BreakingChange(location, problem, remedy));
    }
}
