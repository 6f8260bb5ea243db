package io.davit.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.davit.kinds.ResourceDefinition;
import io.davit.kinds.SelectableField;
import io.davit.kinds.Subresource;
import io.davit.kinds.type.BuiltInSchemas;
import io.davit.model.GroupVersionKind;
import io.davit.model.GroupVersionResource;
import io.davit.schema.ListType;
import io.davit.schema.Schema;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.StringNode;

class BuiltInKindsTest {

    private static final GroupVersionResource PODS_RESOURCE = new GroupVersionResource("", "v1", "pods");

    private final BuiltInKinds kinds = BuiltInKinds.load();

    @Test
    void declaresResourceNamesScopeAndVerbs() {
        ResourceDefinition pods = resourceDefinition(PODS_RESOURCE);
        assertThat(pods.kind()).isEqualTo(new GroupVersionKind("", "v1", "Pod"));
        assertThat(pods.listKind()).isEqualTo("PodList");
        assertThat(pods.singular()).isEqualTo("pod");
        assertThat(pods.shortNames()).containsExactly("po");
        assertThat(pods.categories()).containsExactly("all");
        assertThat(pods.namespaced()).isTrue();
        assertThat(pods.verbs())
                .containsExactly("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch");
    }

    @Test
    void declaresSubresourcesWithTheirKinds() {
        Subresource eviction =
                Objects.requireNonNull(resourceDefinition(PODS_RESOURCE).subresource("eviction"));
        assertThat(eviction.kind()).isEqualTo(new GroupVersionKind("policy", "v1", "Eviction"));
        assertThat(eviction.hasOwnGroupVersion()).isTrue();
        Subresource status =
                Objects.requireNonNull(resourceDefinition(PODS_RESOURCE).subresource("status"));
        assertThat(status.kind()).isEqualTo(resourceDefinition(PODS_RESOURCE).kind());
        assertThat(status.hasOwnGroupVersion()).isFalse();
    }

    @Test
    void providesSchemaForEveryResourceAndListKind() {
        Set<String> seen = new HashSet<>();
        for (ResourceDefinition definition : kinds.resources()) {
            assertThat(definition.schema().properties()).as("%s", definition).containsKeys("apiVersion", "kind");
            collectSchemaReferences(definition.schema(), seen);
            if (definition.supportsVerb("list")) {
                GroupVersionKind list = definition.groupVersion().kind(definition.listKind());
                assertThat(BuiltInSchemas.schemaFor(list).properties())
                        .as("%s", list)
                        .containsKey("items");
            }
        }
        assertThat(kinds.resources()).hasSize(68);
        assertThat(seen).hasSizeGreaterThan(400);
    }

    @Test
    void providesSchemaForEverySubresourceKind() {
        for (ResourceDefinition definition : kinds.resources()) {
            for (Subresource subresource : definition.subresources().values()) {
                assertThat(BuiltInSchemas.schemaFor(subresource.kind()).properties())
                        .as("%s", subresource)
                        .isNotEmpty();
            }
        }
    }

    @Test
    void schemasCarryTypesFormatsAndMergeStrategies() {
        Schema spec = requireProperty(resourceDefinition(PODS_RESOURCE).schema(), "spec");
        assertThat(spec.reference()).isEqualTo("io.k8s.api.core.v1.PodSpec");
        assertThat(spec.required()).containsExactly("containers");
        Schema containers = requireProperty(spec, "containers");
        assertThat(containers.type()).isEqualTo("array");
        assertThat(containers.listType()).isEqualTo(ListType.MAP);
        assertThat(containers.listMapKeys()).containsExactly("name");
        assertThat(containers.patchStrategies()).containsExactly("merge");
        assertThat(containers.patchMergeKey()).isEqualTo("name");
        Schema port = Objects.requireNonNull(requireProperty(Objects.requireNonNull(containers.items()), "ports")
                .items());
        assertThat(requireProperty(port, "containerPort").format()).isEqualTo("int32");
        assertThat(requireProperty(port, "protocol").defaultValue()).isEqualTo(StringNode.valueOf("TCP"));
        assertThat(requireProperty(port, "protocol").enumeration())
                .containsExactly(StringNode.valueOf("SCTP"), StringNode.valueOf("TCP"), StringNode.valueOf("UDP"));
        assertThat(requireProperty(spec, "volumes").patchStrategies()).containsExactlyInAnyOrder("merge", "retainKeys");
        assertThat(requireProperty(spec, "nodeSelector").atomicMap()).isTrue();
    }

    @Test
    void schemasMarkIntOrStringAndDateTimeFields() {
        GroupVersionKind service = new GroupVersionKind("", "v1", "Service");
        Schema ports = requireProperty(requireProperty(BuiltInSchemas.schemaFor(service), "spec"), "ports");
        Schema target = requireProperty(Objects.requireNonNull(ports.items()), "targetPort");
        assertThat(target.intOrString()).isTrue();
        assertThat(target.reference()).isEqualTo("io.k8s.apimachinery.pkg.util.intstr.IntOrString");
        Schema created = requireProperty(
                requireProperty(resourceDefinition(PODS_RESOURCE).schema(), "metadata"), "creationTimestamp");
        assertThat(created.format()).isEqualTo("date-time");
    }

    @Test
    void resolvesDeleteOptionsSchemaInAppsGroup() {
        Schema options = BuiltInSchemas.schemaFor(new GroupVersionKind("apps", "v1", "DeleteOptions"));
        assertThat(options.properties()).containsKey("gracePeriodSeconds");
    }

    @Test
    void selectableFieldsDeclarePathsAndDefaults() {
        assertThat(resourceDefinition(PODS_RESOURCE).selectableFields())
                .extracting(SelectableField::label, SelectableField::defaultValue)
                .contains(org.assertj.core.api.Assertions.tuple("spec.hostNetwork", "false"));
        ResourceDefinition events = resourceDefinition(new GroupVersionResource("", "v1", "events"));
        assertThat(events.selectableFields())
                .anySatisfy(field -> assertThat(entry(field.label(), String.join(".", field.path())))
                        .isEqualTo(entry("source", "source.component")));
    }

    private ResourceDefinition resourceDefinition(GroupVersionResource resource) {
        return Objects.requireNonNull(kinds.findResourceDefinition(resource), resource::toString);
    }

    private static Schema requireProperty(Schema schema, String name) {
        return Objects.requireNonNull(schema.property(name), name);
    }

    private static void collectSchemaReferences(Schema schema, Set<String> seen) {
        if (!schema.reference().isEmpty() && !seen.add(schema.reference())) {
            return;
        }
        schema.properties().values().forEach(property -> collectSchemaReferences(property, seen));
        if (schema.items() != null) {
            collectSchemaReferences(schema.items(), seen);
        }
        if (schema.additionalProperties() != null) {
            collectSchemaReferences(schema.additionalProperties(), seen);
        }
    }
}
