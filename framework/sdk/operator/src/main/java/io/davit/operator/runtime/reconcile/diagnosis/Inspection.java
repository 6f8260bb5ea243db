package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.runtime.reconcile.diagnosis.PodInspector.Finding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest look at the pods of an object that is not ready. Pods are not watched, so it is repeated: soon after the
 * object's status has changed, and otherwise less and less often.
 *
 * @param since when this generation of the object was first seen not ready
 * @param time that of the latest look; null before the first
 * @param resourceVersion the object's at that time
 */
record Inspection(
        long generation, Instant since, @Nullable Instant time, String resourceVersion, LatestFinding finding) {

    /** Most pods start within this time, and then cost no request. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);

    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    /** A pod that keeps crashing also changes the status of its workload. */
    private static final Duration MAX_WAIT_FOR_PAUSE = Duration.ofMinutes(2);

    static Inspection begin(HasMetadata object, Instant since, Instant now) {
        Finding initial = now.isBefore(since.plus(MIN_INTERVAL)) ? Finding.NONE : new Finding.Unknown();
        return new Inspection(generationOf(object), since, null, "", new LatestFinding(initial));
    }

    boolean isOf(HasMetadata object) {
        return generation == generationOf(object);
    }

    /** A workload without a known fault is left alone for a while if its resource's dependents keep making progress. */
    Instant dueAt(HasMetadata object, @Nullable Instant lastProgress) {
        Instant dueAt = dueAt(object);
        if (lastProgress == null || object instanceof Pod || !finding.get().equals(Finding.NONE)) {
            return dueAt;
        }
        Instant limit = Objects.requireNonNullElse(time, since).plus(MAX_WAIT_FOR_PAUSE);
        return Collections.max(List.of(dueAt, Collections.min(List.of(lastProgress.plus(MIN_INTERVAL), limit))));
    }

    private Instant dueAt(HasMetadata object) {
        if (time == null) {
            return since.plus(MIN_INTERVAL);
        }
        boolean changed = !resourceVersion.equals(object.getMetadata().getResourceVersion());
        long seconds = changed ? 0 : Duration.between(since, time).toSeconds() / 2;
        return time.plusSeconds(Math.clamp(seconds, MIN_INTERVAL.toSeconds(), MAX_INTERVAL.toSeconds()));
    }

    Inspection repeated(HasMetadata object, Instant now) {
        return new Inspection(generation, since, now, object.getMetadata().getResourceVersion(), finding);
    }

    private static long generationOf(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getGeneration(), 0L);
    }
}
