package io.davit.operator.runtime.reconcile.step;

import io.davit.operator.Stalled;
import io.davit.operator.runtime.api.Unreadable;
import io.davit.operator.runtime.status.Problem;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps placeholders of {@link Unreadable} objects away from an operator's methods: the resource is stalled until the object changes. */
public final class UnreadableObjects {

    private UnreadableObjects() {}

    /** @param method the method whose object it is; null for the resource itself */
    public static Optional<Problem> findProblem(@Nullable String method, HasMetadata object) {
        return Unreadable.findMarker(object)
                .map(mark -> new Problem(method, Problem.Severity.STALLED, Unreadable.REASON, mark.message()));
    }

    /** @throws Stalled if the argument is a placeholder, or contains one */
    public static void requireReadable(@Nullable Object argument) {
        switch (argument) {
            case HasMetadata object ->
                Unreadable.findMarker(object).ifPresent(mark -> {
                    throw new Stalled(Unreadable.REASON, mark.message());
                });
            case Optional<?> optional -> optional.ifPresent(UnreadableObjects::requireReadable);
            case List<?> list -> list.forEach(UnreadableObjects::requireReadable);
            case null, default -> {
                // Other values do not come from the API server.
            }
        }
    }
}
