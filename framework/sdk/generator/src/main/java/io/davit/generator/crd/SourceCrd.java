package io.davit.generator.crd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.generator.yaml.Yaml;
import io.davit.generator.yaml.YamlDocuments;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.stream.Stream;

/** An existing CRD from which a kind's classes were generated or written. It is used instead of a generated one. */
public final class SourceCrd {

    /** The first line of the build's copy, which tests, development mode and dependent modules find on the class path. */
    public static final String COPIED_FILE_HEADER = "# Copied by Davit from the project's CRD sources: change those.\n";

    /** The first line of a CRD that the build has generated from classes. */
    public static final String GENERATED_FILE_HEADER = "# Made from classes by Davit: change those.\n";

    private static final ObjectMapper OBJECT_MAPPER = new ObjectMapper();

    private final String file;
    private final ObjectNode tree;

    private SourceCrd(String file, ObjectNode tree) {
        this.file = file;
        this.tree = tree;
        if (!tree.path("apiVersion").asText().equals("apiextensions.k8s.io/v1")) {
            throw new IllegalArgumentException("%s: the CRD's apiVersion is '%s'; convert it to apiextensions.k8s.io/v1"
                    .formatted(file, tree.path("apiVersion").asText()));
        }
        for (String field : List.of("/metadata/name", "/spec/group", "/spec/names/kind", "/spec/versions/0/name")) {
            if (!tree.at(field).isTextual()) {
                throw new IllegalArgumentException("%s: the CRD has no %s"
                        .formatted(file, field.substring(1).replace('/', '.')));
            }
        }
        // An exported CRD has fields that the API server sets.
        tree.remove("status");
        tree.withObjectProperty("metadata").retain("name", "labels", "annotations");
        if (tree.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove("kubectl.kubernetes.io/last-applied-configuration");
        }
    }

    /** Returns the CRDs among the documents of a YAML or JSON file, and among the items of a List. */
    public static List<SourceCrd> parse(String file, String text) {
        return YamlDocuments.parse(file, text).stream()
                .<JsonNode>map(OBJECT_MAPPER::valueToTree)
                .flatMap(each -> each.has("items") ? each.get("items").valueStream() : Stream.of(each))
                .filter(each -> each.path("kind").asText().equals("CustomResourceDefinition"))
                .map(each -> new SourceCrd(file, (ObjectNode) each))
                .toList();
    }

    public String file() {
        return file;
    }

    public String name() {
        return tree.at("/metadata/name").asText();
    }

    /** Returns whether the class has this CRD's name, or its group and kind. */
    public boolean defines(Class<?> kind) {
        return name().equals(CustomResource.getCRDName(kind))
                || (tree.at("/spec/group").asText().equals(HasMetadata.getGroup(kind))
                        && tree.at("/spec/names/kind").asText().equals(HasMetadata.getKind(kind)));
    }

    /** Returns whether every version can store conditions of any type in its status subresource. */
    boolean acceptsStandardConditions() {
        return tree.at("/spec/versions").valueStream().allMatch(version -> {
            JsonNode root = version.at("/schema/openAPIV3Schema");
            JsonNode status = root.at("/properties/status");
            JsonNode conditions = status.at("/properties/conditions");
            boolean hasRoom = conditions.isMissingNode()
                    ? (status.isMissingNode() ? root : status)
                            .path("x-kubernetes-preserve-unknown-fields")
                            .asBoolean()
                    : conditions.at("/items/properties/type/enum").isMissingNode();
            return hasRoom && version.at("/subresources/status").isObject();
        });
    }

    /** Returns the text of the build's copy. */
    public String toYaml() {
        return COPIED_FILE_HEADER + Yaml.serialize(tree);
    }

    CustomResourceDefinition toCrd() {
        try {
            return OBJECT_MAPPER.convertValue(tree, CustomResourceDefinition.class);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("%s: invalid CRD %s: %s".formatted(file, name(), e.getMessage()), e);
        }
    }

    /** Returns the CRD with untyped schemas, for writing: fabric8's model rounds large limits and drops empty fields. */
    public CustomResourceDefinition toCrdWithRawSchemas() {
        CustomResourceDefinition crd = toCrd();
        int index = 0;
        for (CustomResourceDefinitionVersion version : crd.getSpec().getVersions()) {
            JsonNode schema = tree.at("/spec/versions/" + index++ + "/schema");
            if (schema.isObject()) {
                version.setSchema(null);
                version.setAdditionalProperty("schema", schema);
            }
        }
        return crd;
    }
}
