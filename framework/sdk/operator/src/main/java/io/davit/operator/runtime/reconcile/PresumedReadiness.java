package io.davit.operator.runtime.reconcile;

import io.davit.operator.plan.Shape.Cardinality;
import io.davit.operator.plan.Step;
import io.davit.operator.runtime.reconcile.step.Requeue;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a ready resource stays ready while methods wait for the first calls of a new process. Those methods repair
 * nothing meanwhile, so their objects must be there, and be ready.
 */
public final class PresumedReadiness {
    /** Only its call tells how many objects a method returns, so an earlier deletion goes unnoticed for this long at most. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** The live objects of a {@code @Desired} method that could not be called. */
    record Unchecked(Step step, Problem cause, List<? extends HasMetadata> objects) {}

    private final Map<String, Set<String>> uidsByMethod = new HashMap<>();
    private @Nullable Instant end;

    /** Returns empty if the resource cannot be presumed ready, and otherwise when to check again. */
    Optional<Requeue> check(List<Unchecked> methods, BiPredicate<Step, HasMetadata> isReady, Instant now) {
        boolean counted = true;
        for (Unchecked method : methods) {
            Set<String> uids = method.objects().stream()
                    .map(object -> object.getMetadata().getUid())
                    .collect(Collectors.toSet());
            Set<String> seen = uidsByMethod.computeIfAbsent(method.step().name(), any -> new HashSet<>());
            seen.addAll(uids);
            boolean single = method.step().resultShape().cardinality() == Cardinality.ONE;
            if ((single && uids.isEmpty())
                    || !uids.equals(seen)
                    || !method.objects().stream().allMatch(object -> isReady.test(method.step(), object))) {
                return Optional.empty();
            }
            counted &= single;
        }
        end = counted ? null : Objects.requireNonNullElse(end, now.plus(LIMIT));
        return end == null || now.isBefore(end) ? Optional.of(Requeue.at(end)) : Optional.empty();
    }

    /** Called when no first call is awaited. */
    void reset() {
        uidsByMethod.clear();
        end = null;
    }
}
