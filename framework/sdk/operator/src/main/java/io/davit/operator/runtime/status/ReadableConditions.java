package io.davit.operator.runtime.status;

import io.davit.operator.plan.StatusClass;
import io.davit.operator.runtime.api.ApiClient;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Omits the conditions that the author's condition class cannot hold, which would make the resource unreadable. */
final class ReadableConditions {
    private static final Logger LOG = LoggerFactory.getLogger(ReadableConditions.class);

    private final ApiClient api;
    private final @Nullable Class<?> conditionType;
    private final Set<String> warnedTypes = ConcurrentHashMap.newKeySet();

    ReadableConditions(ApiClient api, StatusClass statusClass) {
        this.api = api;
        this.conditionType = statusClass.conditionType();
    }

    List<Condition> filter(List<Condition> conditions) {
        return conditionType == null || conditionType == Condition.class
                ? conditions
                : conditions.stream()
                        .filter(each -> isReadable(each, conditionType))
                        .toList();
    }

    private boolean isReadable(Condition condition, Class<?> type) {
        try {
            api.value(api.valueTree(condition), type);
            return true;
        } catch (IllegalArgumentException e) {
            if (warnedTypes.add(condition.getType())) {
                LOG.warn(
                        "{} cannot hold the condition {} with the reason {}, which is therefore not written; widen the class, or set @Operator(standardConditions = false)",
                        type.getName(),
                        condition.getType(),
                        condition.getReason());
            }
            return false;
        }
    }
}
