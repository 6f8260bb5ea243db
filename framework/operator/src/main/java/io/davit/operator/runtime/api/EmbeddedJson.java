package io.davit.operator.runtime.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.internal.KubernetesDeserializer;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@code RawExtension} fields of built-in kinds raw, such as the parameters of a ResourceClaim.
 *
 * <p>The API server does not validate them. fabric8 decodes them by their {@code kind} field, which fails or changes them if they only resemble that
 * kind.
 */
final class EmbeddedJson extends JacksonAnnotationIntrospector {

    private static final long serialVersionUID = 1;

    @Override
    public @Nullable Object findDeserializer(Annotated annotated) {
        Object declared = super.findDeserializer(annotated);
        return declared == KubernetesDeserializer.class
                        && annotated instanceof AnnotatedMember member
                        && isOpaque(member.getDeclaringClass())
                ? Raw.class
                : declared;
    }

    /** Watch events and admission requests carry objects that the server has validated. */
    private static boolean isOpaque(Class<?> owner) {
        return owner != WatchEvent.class
                && owner.getName().startsWith("io.fabric8.kubernetes.api.model.")
                && !owner.getPackageName().contains(".admission.");
    }

    static final class Raw extends JsonDeserializer<RawExtension> {
        @Override
        public RawExtension deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return new RawExtension(context.readValue(parser, Object.class));
        }
    }
}
