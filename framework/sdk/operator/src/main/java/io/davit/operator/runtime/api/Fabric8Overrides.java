package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.fabric8.kubernetes.api.model.Duration;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.internal.KubernetesDeserializer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Replaces the deserializers that fabric8's annotations name, where they reject or change what the API server accepts. */
final class Fabric8Overrides extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1;
    private static final String FABRIC8_PACKAGE_PREFIX = "io.fabric8.";

    @Override
    public @Nullable Object findDeserializer(Annotated annotated) {
        if (isDuration(annotated)) {
            return DurationCodec.Fabric8Deserializer.class;
        }
        Object declared = super.findDeserializer(annotated);
        if (declared != KubernetesDeserializer.class) {
            return declared;
        }
        if (annotated instanceof AnnotatedMember member) {
            return keepsRawExtensions(member.getDeclaringClass()) ? RawDeserializer.class : declared;
        }
        Class<?> type = annotated.getRawType();
        if (type == HasMetadata.class || type == KubernetesResource.class) {
            return new EmbeddedResourceDeserializer(null);
        }
        // A class inherits the annotation from KubernetesResource, and would be read as some other class.
        return type.isInterface()
                        || type.getName().startsWith(FABRIC8_PACKAGE_PREFIX)
                        || HasMetadata.class.isAssignableFrom(type)
                ? declared
                : null;
    }

    @Override
    public @Nullable Object findSerializer(Annotated annotated) {
        return isDuration(annotated) ? DurationCodec.Fabric8Serializer.class : super.findSerializer(annotated);
    }

    private static boolean isDuration(Annotated annotated) {
        return annotated instanceof AnnotatedClass && annotated.getRawType() == Duration.class;
    }

    /** Watch events and admission requests carry objects that the server has validated. */
    private static boolean keepsRawExtensions(Class<?> owner) {
        return owner != WatchEvent.class
                && owner.getName().startsWith(FABRIC8_PACKAGE_PREFIX)
                && !owner.getPackageName().contains(".admission.");
    }

    /**
     * Keeps a {@code RawExtension} field of a built-in kind raw, such as the parameters of a ResourceClaim. fabric8 decodes it by its {@code kind},
     * which fails or changes it if it only resembles that kind.
     */
    static final class RawDeserializer extends JsonDeserializer<RawExtension> {
        @Override
        public RawExtension deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return new RawExtension(context.readValue(parser, Object.class));
        }
    }

    /** Reads a resource in a spec as its kind or else, since the API server validates only its metadata, as a generic one. */
    private static final class EmbeddedResourceDeserializer extends JsonDeserializer<Object>
            implements ContextualDeserializer {

        private final @Nullable JsonDeserializer<Object> kindDeserializer;

        EmbeddedResourceDeserializer(@Nullable JsonDeserializer<Object> kindDeserializer) {
            this.kindDeserializer = kindDeserializer;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
                throws JsonMappingException {
            JsonDeserializer<Object> found = findKindDeserializer(context);
            boolean inSpec = property != null
                    && property.getMember() != null
                    && !property.getMember().getDeclaringClass().getName().startsWith(FABRIC8_PACKAGE_PREFIX);
            return inSpec ? new EmbeddedResourceDeserializer(found) : found;
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode tree = context.readTree(parser);
            try (JsonParser treeParser = tree.traverse(parser.getCodec())) {
                treeParser.nextToken();
                return findKindDeserializer(context).deserialize(treeParser, context);
            } catch (JsonMappingException e) {
                return context.readTreeAsValue(tree, GenericKubernetesResource.class);
            }
        }

        /** The client's own instance, which knows the kinds that were registered with it. */
        private JsonDeserializer<Object> findKindDeserializer(DeserializationContext context)
                throws JsonMappingException {
            return kindDeserializer != null
                    ? kindDeserializer
                    : context.deserializerInstance(null, KubernetesDeserializer.class);
        }
    }
}
