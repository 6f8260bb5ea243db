package io.davit.kinds.generator;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes {@code descriptions.bin}: an index of definitions, followed by the descriptions of each definition and its
 * fields. Only the OpenAPI documents use it.
 */
final class DescriptionsTableWriter {

    private final SchemaAttributes attributes;
    private final ProtoComments comments;
    private final EnumDescriptions enums;
    private final DescriptionOverrides overrides;

    DescriptionsTableWriter(
            SchemaAttributes attributes,
            ProtoComments comments,
            EnumDescriptions enums,
            DescriptionOverrides overrides) {
        this.attributes = attributes;
        this.comments = comments;
        this.enums = enums;
        this.overrides = overrides;
    }

    void write(Map<String, GoTypes.Type> types, OutputStream to) throws IOException {
        ByteArrayOutputStream index = new ByteArrayOutputStream();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream indexOut = new DataOutputStream(index);
        DataOutputStream bodyOut = new DataOutputStream(body);
        int count = 0;
        Map<String, String> descriptionsByType = customTypeDescriptions(types);
        for (GoTypes.Type type : types.values()) {
            Optional<ClientModels.Model> model = ClientModels.findByDefinition(type.name());
            String documented =
                    model.map(ClientModels.Model::description).orElse(descriptionsByType.getOrDefault(type.name(), ""));
            String text =
                    overrides.applyTo(type.name(), restoreParagraphs(documented, comments.messageComment(type.name())));
            Map<String, String> fields = fieldDescriptions(
                    type, types, model.map(ClientModels.Model::properties).orElse(Map.of()));
            if (!text.isEmpty() || !fields.isEmpty()) {
                indexOut.writeUTF(type.name());
                indexOut.writeInt(bodyOut.size());
                write(text, fields, bodyOut);
                count++;
            }
        }
        DataOutputStream out = new DataOutputStream(to);
        out.writeInt(count);
        index.writeTo(out);
        body.writeTo(out);
        out.flush();
    }

    /** Returns the descriptions of a type's fields by name, including those of embedded structs. */
    private Map<String, String> fieldDescriptions(
            GoTypes.Type type, Map<String, GoTypes.Type> types, Map<String, ClientModels.Property> documented) {
        Map<String, String> fields = new TreeMap<>();
        collectFieldComments(type, types, fields);
        documented.forEach((name, property) -> {
            String ofField =
                    comments.findCustomTypeByDescription(property.description()).isEmpty()
                            ? property.description()
                            : "";
            fields.put(name, restoreParagraphs(ofField, fields.getOrDefault(name, "")));
        });
        fields.replaceAll((name, text) -> enums.appendEnumValues(
                overrides.applyTo(type.name() + "." + name, text),
                type.name(),
                name,
                attributes.enumValues(type.name(), name)));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    /**
     * Returns the descriptions of types that have no client model class, by type name. The client models put these on
     * the fields of such a type.
     */
    private Map<String, String> customTypeDescriptions(Map<String, GoTypes.Type> types) {
        Map<String, String> descriptionsByType = new TreeMap<>();
        for (GoTypes.Type type : types.values()) {
            ClientModels.findByDefinition(type.name())
                    .ifPresent(model -> model.properties()
                            .values()
                            .forEach(property -> comments.findCustomTypeByDescription(property.description())
                                    .ifPresent(form -> descriptionsByType.put(form, property.description()))));
        }
        return descriptionsByType;
    }

    /**
     * Returns the client model's description, with the paragraph breaks of the protobuf comment if they match, or the
     * comment alone if the model has no description.
     */
    private static String restoreParagraphs(String documented, String comment) {
        return documented.isEmpty()
                ? comment
                : ParagraphRestorer.restore(documented, comment).orElse(documented);
    }

    /** Collects the comments on a type's fields, with an empty string for a field that has none. */
    private void collectFieldComments(GoTypes.Type type, Map<String, GoTypes.Type> types, Map<String, String> to) {
        for (GoTypes.Field field : type.fields()) {
            GoTypes.Type inlined = field.isInline() ? types.get(field.type()) : null;
            if (inlined != null) {
                collectFieldComments(inlined, types, to);
            }
        }
        Map<String, String> fieldComments = comments.fieldComments(type.name());
        for (GoTypes.Field field : type.fields()) {
            if (!field.isInline()) {
                to.put(field.jsonName(), fieldComments.getOrDefault(field.jsonName(), ""));
            }
        }
    }

    private static void write(String typeDescription, Map<String, String> fields, DataOutputStream out)
            throws IOException {
        writeString(typeDescription, out);
        out.writeShort(fields.size());
        for (Map.Entry<String, String> field : fields.entrySet()) {
            out.writeUTF(field.getKey());
            writeString(field.getValue(), out);
        }
    }

    private static void writeString(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
