package io.davit.operator.runtime.reconcile.reuse;

import io.davit.operator.runtime.reconcile.dependent.DependentCaches;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What a reconciliation leaves for the next one. It has no objects, which stay compressed in the caches. */
public final class LastResults {

    /** @param arguments the {@linkplain ArgumentVersions version} of the call's arguments */
    record Result(OptionalLong arguments, DependentCaches caches, List<RememberedObject> objects) {}

    /** That of the resource. Any write by another client makes these results obsolete. */
    final String resourceVersion;

    /** The results of the {@code @Desired} methods that have been applied completely. */
    final Map<String, Result> byMethod;

    final boolean nothingToPrune;

    /** If the reported status is newer than these results, the time at which they become obsolete. */
    final @Nullable Instant expiry;

    /** The results whose status nothing reads but the readiness check, if the resource only waits for progress. */
    private final List<Result> onlyAwaited;

    LastResults(
            String resourceVersion,
            Map<String, Result> byMethod,
            List<Result> onlyAwaited,
            boolean nothingToPrune,
            @Nullable Instant expiry) {
        this.onlyAwaited = onlyAwaited;
        this.resourceVersion = resourceVersion;
        this.byMethod = Map.copyOf(byMethod);
        this.nothingToPrune = nothingToPrune;
        this.expiry = expiry;
    }

    /** Returns whether this version of a dependent can change only the message of {@code Ready}, unless it is ready or has failed. */
    public boolean onlyAwaits(ChangedDependent dependent, HasMetadata live) {
        for (Result result : onlyAwaited) {
            for (RememberedObject item : result.objects()) {
                if (item.id.equals(dependent.id()) && result.caches().equals(dependent.caches())) {
                    return item.isAwaitedAs(live);
                }
            }
        }
        return false;
    }
}
