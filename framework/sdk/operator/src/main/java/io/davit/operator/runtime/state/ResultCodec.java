package io.davit.operator.runtime.state;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.davit.operator.Done;
import io.davit.operator.Stalled;
import io.davit.operator.plan.AsyncResults;
import io.davit.operator.plan.ExternalPlan;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.KubernetesJson;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the results of {@code @External} methods to and from JSON. It reads fields, because getters may omit some
 * state or have side effects. Its messages omit Jackson's, which may quote a secret.
 */
public final class ResultCodec {
    static final ObjectMapper MAPPER = new KubernetesJson()
            .mapper()
            .clearProblemHandlers()
            .registerModule(new SimpleModule("strict").setDeserializerModifier(new RejectUnknownFields()))
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .setVisibility(PropertyAccessor.GETTER, JsonAutoDetect.Visibility.NONE)
            .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE);

    private ResultCodec() {}

    /** Returns a hash of the value's content, or of its identity if it has no JSON form. */
    public static long digest(Object value) {
        try {
            return Digest.compute(MAPPER.valueToTree(value));
        } catch (RuntimeException | StackOverflowError e) {
            return System.identityHashCode(value);
        }
    }

    /** @throws Stalled if the result could not be read back */
    public static String encode(OperatorPlan plan, Step step, Object result) {
        String json;
        try {
            json = MAPPER.writerFor(resultType(plan, step)).writeValueAsString(result);
            if (contentDigest(MAPPER.valueToTree(read(json, resultType(plan, step))))
                    != contentDigest(MAPPER.valueToTree(result))) {
                throw notStorableException(step);
            }
        } catch (IOException | RuntimeException e) {
            throw notStorableException(step);
        }
        return json;
    }

    /** Ignores what a round trip may change: the order of a set, and whether a list is null or empty. */
    private static long contentDigest(JsonNode value) {
        if (value.isArray()) {
            ArrayNode items = MAPPER.createArrayNode();
            value.valueStream().mapToLong(ResultCodec::contentDigest).sorted().forEach(items::add);
            return Digest.compute(items);
        }
        if (value.isObject()) {
            ObjectNode fields = MAPPER.createObjectNode();
            value.forEachEntry((name, field) -> {
                if (!field.isNull() && !(field.isArray() && field.isEmpty())) {
                    fields.put(name, contentDigest(field));
                }
            });
            return Digest.compute(fields);
        }
        return Digest.compute(value);
    }

    private static Stalled notStorableException(Step step) {
        return new Stalled(
                "ResultNotStored",
                "%s cannot be converted to JSON and back; return a record or a string".formatted(step.resultShape()));
    }

    /** Returns the result, or nothing if the method's return type cannot hold all of it. */
    public static Optional<Object> decode(OperatorPlan plan, Step step, String json) {
        try {
            return Optional.ofNullable(read(json, resultType(plan, step)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static JavaType resultType(OperatorPlan plan, Step step) {
        JavaType declared = MAPPER.constructType(step.isVoid() ? Done.class : ExternalPlan.returnType(plan, step));
        return AsyncResults.isAwaitable(declared.getRawClass()) ? declared.containedTypeOrUnknown(0) : declared;
    }

    private static @Nullable Object read(String json, JavaType type) throws IOException {
        try {
            return MAPPER.readValue(json, type);
        } catch (UnrecognizedPropertyException e) {
            // Nothing is lost if the type computes that field.
            Object value = MAPPER.readerFor(type)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
            if (contentDigest(MAPPER.valueToTree(value)) != contentDigest(MAPPER.readTree(json))) {
                throw e;
            }
            return value;
        }
    }

    /** Overrides {@code ignoreUnknown}, which is common on the classes of API clients, and would drop a renamed ID. */
    private static final class RejectUnknownFields extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription description, BeanDeserializerBuilder builder) {
            builder.setIgnoreUnknownProperties(false);
            return builder;
        }
    }
}
