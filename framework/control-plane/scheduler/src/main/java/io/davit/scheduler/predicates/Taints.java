package io.davit.scheduler.predicates;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Matches a node's taints against a pod's tolerations.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/">Taints and
 *     tolerations</a>
 */
public final class Taints {

    public static final String NO_SCHEDULE = "NoSchedule";
    public static final String NO_EXECUTE = "NoExecute";
    public static final String PREFER_NO_SCHEDULE = "PreferNoSchedule";

    private Taints() {}

    /** The first taint with one of these effects that is not tolerated. */
    public static Optional<Taint> findUntolerated(
            List<Taint> taints, List<Toleration> tolerations, List<String> effects) {
        return taints.stream()
                .filter(taint -> effects.contains(taint.getEffect()))
                .filter(taint -> tolerations.stream().noneMatch(toleration -> tolerates(toleration, taint)))
                .findFirst();
    }

    public static boolean tolerates(Toleration toleration, Taint taint) {
        if (hasText(toleration.getEffect()) && !toleration.getEffect().equals(taint.getEffect())) {
            return false;
        }
        if (hasText(toleration.getKey()) && !toleration.getKey().equals(taint.getKey())) {
            return false;
        }
        String operator = hasText(toleration.getOperator()) ? toleration.getOperator() : "Equal";
        String tolerationValue = Objects.requireNonNullElse(toleration.getValue(), "");
        String taintValue = Objects.requireNonNullElse(taint.getValue(), "");
        return switch (operator) {
            case "Exists" -> true;
            case "Equal" -> tolerationValue.equals(taintValue);
            case "Gt" -> IntegerComparison.matchesComparison(taintValue, tolerationValue, difference -> difference > 0);
            case "Lt" -> IntegerComparison.matchesComparison(taintValue, tolerationValue, difference -> difference < 0);
            default -> false;
        };
    }

    private static boolean hasText(@Nullable String text) {
        return text != null && !text.isEmpty();
    }
}
