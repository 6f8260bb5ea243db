package io.davit.admission.verdict;

import com.google.common.collect.Lists;
import io.davit.model.meta.Meta;
import io.davit.policy.PolicyInvocation;
import io.davit.policy.PolicyQuery;
import io.davit.policy.PolicyRequest;
import io.davit.policy.ValidatingPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the values with which an object violates a built-in policy, such as a container's name and one of its
 * capabilities.
 *
 * <p>{@link PolicyObjects#OFFENDING_VALUES_ANNOTATION} has one expression for each validation. It yields rows whose cells
 * are values or lists of values, and a row stands for all their combinations. A null cell is a wildcard.
 *
 * <p>A message is a poor identity for a violation: one message covers every host path, and another changes with each
 * image tag. Change a validation and its expression together.
 */
final class OffendingValues {

    private static final int MAX_VALUES = 20_000;
    private static final int MAX_NAMED_VALUES = 5;

    /** Compiled on first use, because most installations never compare violations. */
    private final List<SingletonSupplier<PolicyQuery>> queries;

    private OffendingValues(ObjectNode policy, String annotation) {
        this.queries = annotation
                .lines()
                .map(each -> SingletonSupplier.of(() -> new PolicyQuery(policy, each)))
                .toList();
    }

    /** Returns null unless the policy is built in. */
    static @Nullable OffendingValues of(ObjectNode policy) {
        String annotation = Meta.of(policy).annotations().get(PolicyObjects.OFFENDING_VALUES_ANNOTATION);
        return annotation == null ? null : new OffendingValues(policy, annotation);
    }

    /** Returns the values that make a validation false, or empty if they cannot be determined. */
    Optional<List<List<JsonNode>>> find(
            int validation, List<PolicyInvocation<ValidatingPolicy>> invocations, PolicyRequest request) {
        List<List<JsonNode>> values = new ArrayList<>();
        for (PolicyInvocation<ValidatingPolicy> each : invocations) {
            Optional<JsonNode> rows =
                    validation < queries.size() && each instanceof PolicyInvocation.Ready<ValidatingPolicy> ready
                            ? queries.get(validation).obtain().evaluate(ready, request)
                            : Optional.empty();
            if (rows.isEmpty()) {
                return Optional.empty();
            }
            for (JsonNode row : rows.get()) {
                List<List<JsonNode>> cells = row.valueStream()
                        .map(cell -> cell.isArray() ? cell.valueStream().toList() : List.of(cell))
                        .toList();
                double count = cells.stream().mapToDouble(List::size).reduce(1, (one, other) -> one * other);
                if (count == 0 || values.size() + count > MAX_VALUES) {
                    return Optional.empty();
                }
                values.addAll(Lists.cartesianProduct(cells));
            }
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values);
    }

    /** Returns the values that no existing value equals or covers with its wildcards. */
    static List<List<JsonNode>> subtract(List<List<JsonNode>> values, Set<List<JsonNode>> existing) {
        return values.stream()
                .filter(value -> generalizations(value).stream().noneMatch(existing::contains))
                .distinct()
                .toList();
    }

    private static List<List<JsonNode>> generalizations(List<JsonNode> value) {
        return Lists.cartesianProduct(value.stream()
                .map(cell -> List.of(cell, NullNode.getInstance()))
                .toList());
    }

    static String describe(List<List<JsonNode>> values) {
        return values.stream()
                .limit(MAX_NAMED_VALUES)
                .map(value -> value.stream()
                        .map(cell -> cell.isNull()
                                ? "*"
                                : cell.asString(cell.path("name").asString("")))
                        .filter(cell -> !cell.isEmpty())
                        .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", ", "", values.size() > MAX_NAMED_VALUES ? ", …" : ""));
    }
}
