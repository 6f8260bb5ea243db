package io.davit.webhook.review;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.runtime.api.KubernetesJson;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code scale} subresource of a custom resource, which edits the spec without a review of the resource itself.
 *
 * @param replicas the field that is annotated with {@link SpecReplicas}
 * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#scale-subresource">Scale
 *     subresource</a>
 */
public record ScaleSubresource(JsonPointer replicas) {

    private static final ClassValue<Optional<ScaleSubresource>> BY_CLASS = new ClassValue<>() {
        @Override
        protected Optional<ScaleSubresource> computeValue(Class<?> type) {
            ObjectMapper mapper = new KubernetesJson().mapper();
            return findReplicas(mapper, mapper.constructType(type), JsonPointer.empty(), new HashSet<>())
                    .map(ScaleSubresource::new);
        }
    };

    /** Returns the subresource if the class declares one. */
    public static Optional<ScaleSubresource> of(Class<?> kind) {
        return BY_CLASS.get(kind);
    }

    private static Optional<JsonPointer> findReplicas(
            ObjectMapper mapper, JavaType declared, JsonPointer path, Set<JavaType> visited) {
        JavaType type = declared.isReferenceType() ? declared.getReferencedType() : declared;
        String name = type.getRawClass().getName();
        if (name.startsWith("java.") || name.startsWith("io.fabric8.") || !visited.add(type)) {
            return Optional.empty();
        }
        for (BeanPropertyDefinition property :
                mapper.getSerializationConfig().introspect(type).findProperties()) {
            JsonPointer field = path.appendProperty(property.getName());
            AnnotatedMember accessor = property.getAccessor();
            Optional<JsonPointer> found = accessor != null && accessor.hasAnnotation(SpecReplicas.class)
                    ? Optional.of(field)
                    : findReplicas(mapper, property.getPrimaryType(), field, visited);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns the update of the stored resource that a request for this subresource amounts to. */
    Update toUpdate(JsonNode request, JsonNode stored) {
        ObjectNode scaled = stored.deepCopy();
        // A Scale omits zero.
        int count = request.at("/object/spec/replicas").asInt(0);
        scaled.withObject(replicas.head()).put(replicas.last().getMatchingProperty(), count);
        return new Update(stored, scaled);
    }
}
