package io.davit.generator.crd;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersionBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceSubresources;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceSubresourcesBuilder;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Optional;

/** Builds one CRD version from a class. */
final class VersionReader {

    private final SchemaReader schemaReader;
    private final Descriptions descriptions;

    VersionReader(Descriptions descriptions, EmbeddedTypes embeddedTypes, Diagnostics diagnostics) {
        this.descriptions = descriptions;
        schemaReader = new SchemaReader(descriptions, embeddedTypes, diagnostics);
    }

    CustomResourceDefinitionVersion read(Class<?> kind, boolean hasStandardConditions) {
        FieldIndex fieldIndex = new FieldIndex();
        JavaType type = TypeFactory.defaultInstance().constructType(kind);
        JSONSchemaProps schema = schemaReader.read(new DeclaredType(type, null), SchemaPath.root(kind, fieldIndex));
        requireOrDefaultSpec(schema);
        descriptions.findDescription(kind).ifPresent(schema::setDescription);
        setDescription(kind, schema);
        if (hasStandardConditions) {
            StatusSchema.addStandardFields(schema);
        } else {
            StatusSchema.keepStoredFields(schema);
        }
        return new CustomResourceDefinitionVersionBuilder()
                .withName(HasMetadata.getVersion(kind))
                .withServed(CustomResource.getServed(kind))
                .withStorage(CustomResource.getStorage(kind))
                .withDeprecated(CustomResource.getDeprecated(kind) ? true : null)
                .withDeprecationWarning(CustomResource.getDeprecationWarning(kind))
                .withNewSchema()
                .withOpenAPIV3Schema(schema)
                .endSchema()
                .withSubresources(buildSubresources(fieldIndex))
                .withAdditionalPrinterColumns(PrinterColumns.read(kind, fieldIndex, hasStandardConditions))
                .withSelectableFields(SelectableFields.read(kind, fieldIndex))
                .build();
    }

    /**
     * Ensures that an operator always gets a spec. If all of its fields are optional, it defaults to an empty object so
     * that nested defaults apply. CEL rules may reject an empty spec, so a spec with rules is required.
     */
    private static void requireOrDefaultSpec(JSONSchemaProps resource) {
        JSONSchemaProps spec = resource.getProperties().get("spec");
        if (spec == null || !"object".equals(spec.getType()) || spec.getDefault() != null) {
            return;
        }
        if (spec.getRequired().isEmpty() && spec.getXKubernetesValidations().isEmpty()) {
            spec.setDefault(JsonNodeFactory.instance.objectNode());
        } else {
            resource.setRequired(List.of("spec"));
        }
    }

    private static CustomResourceSubresources buildSubresources(FieldIndex fieldIndex) {
        CustomResourceSubresourcesBuilder builder =
                new CustomResourceSubresourcesBuilder().withNewStatus().endStatus();
        Optional<String> spec = fieldIndex.findAnnotatedPath(SpecReplicas.class);
        Optional<String> status = fieldIndex.findAnnotatedPath(StatusReplicas.class);
        if (spec.isPresent() || status.isPresent()) {
            builder.withNewScale(
                    fieldIndex.findAnnotatedPath(LabelSelector.class).orElse(null),
                    spec.orElse(null),
                    status.orElse(null));
        }
        return builder.build();
    }

    private static void setDescription(Class<?> kind, JSONSchemaProps resource) {
        JsonClassDescription description = kind.getAnnotation(JsonClassDescription.class);
        if (description != null) {
            resource.setDescription(description.value());
        }
        JSONSchemaProps spec = resource.getProperties().get("spec");
        if (spec != null) {
            Schemas.withDefaultDescription(spec, "The desired state.");
        }
    }
}
