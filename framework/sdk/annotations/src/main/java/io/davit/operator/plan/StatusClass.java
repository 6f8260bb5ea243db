package io.davit.operator.plan;

import io.fabric8.kubernetes.api.model.Condition;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * What the status class of a resource declares.
 *
 * @param type {@code Void} if there is no such class
 * @param conditionType the class of the items in its field {@code conditions}, if it has that
 */
public record StatusClass(Class<?> type, @Nullable Class<?> conditionType) {

    public static StatusClass of(Class<?> resource) {
        Class<?> type = StepValidator.resolveTypeArgument(resource, StepValidator.STATUS_TYPE_ARGUMENT_INDEX)
                        instanceof Class<?> declared
                ? declared
                : Void.class;
        Field conditions = ReflectionUtils.findField(type, "conditions");
        return new StatusClass(
                type,
                conditions == null
                        ? null
                        : ResolvableType.forField(conditions, type)
                                .asCollection()
                                .resolveGeneric(0));
    }

    /** Returns whether a {@code @Reported} method returns conditions, and not the status. */
    public boolean isConditionOf(Step reported) {
        Class<?> result = reported.resultShape().type();
        return result == Condition.class || result == conditionType;
    }

    public boolean hasField(String name) {
        return ReflectionUtils.findField(type, name) != null;
    }

    public boolean hasConditionField(String name) {
        return conditionType != null && ReflectionUtils.findField(conditionType, name) != null;
    }
}
