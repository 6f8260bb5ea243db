package io.davit.operator.runtime.state;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.davit.operator.Done;
import io.davit.operator.Stalled;
import io.davit.operator.plan.AsyncResults;
import io.davit.operator.plan.OperatorPlan;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.api.Digest;
import io.davit.operator.runtime.api.KubernetesJson;
import java.io.IOException;
import org.springframework.core.GenericTypeResolver;

/**
 * Converts the results of {@code @External} methods to and from JSON. It reads fields, because getters may omit some
 * state or have side effects. Its messages omit Jackson's, which may quote a secret.
 */
public final class ResultCodec {
    static final ObjectMapper MAPPER = new KubernetesJson()
            .mapper()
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
            if (digest(MAPPER.readValue(json, resultType(plan, step))) != digest(result)) {
                throw notStorableException(step);
            }
        } catch (IOException | RuntimeException e) {
            throw notStorableException(step);
        }
        return json;
    }

    private static Stalled notStorableException(Step step) {
        return new Stalled(
                "ResultNotStored",
                "%s cannot be converted to JSON and back; return a record or a string".formatted(step.resultShape()));
    }

    /** @throws Stalled if the method's return type has changed incompatibly */
    public static Object decode(OperatorPlan plan, Step step, String json) {
        try {
            return MAPPER.readValue(json, resultType(plan, step));
        } catch (IOException e) {
            throw new Stalled(
                    "ResultUnreadable",
                    "the stored result of %s is not a %s; use a type that can read earlier results"
                            .formatted(step.name(), step.resultShape()));
        }
    }

    private static JavaType resultType(OperatorPlan plan, Step step) {
        JavaType declared = MAPPER.constructType(
                step.isVoid()
                        ? Done.class
                        : GenericTypeResolver.resolveType(step.method().getGenericReturnType(), plan.type()));
        return AsyncResults.isAwaitable(declared.getRawClass()) ? declared.containedTypeOrUnknown(0) : declared;
    }
}
