package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusDetails;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The operators beside a test, as far as it may look at them. */
interface RunningOperators {

    /** Enough looks at operators for a busy machine. */
    int LOOKS = 5;

    /** Whether they have seen all changes and have nothing to do. */
    boolean isQuiet();

    /** How many times in a row they must be found quiet before a test goes on. */
    default int looks() {
        return LOOKS;
    }

    /** Why they have not started yet; empty if nothing is wrong. */
    Optional<String> problem();

    /** What the last reconcile of this resource did, and why; empty where no operator has seen it. */
    Optional<Explanation> explain(Place resource);

    void advance(Duration by);

    /** Runs an apply of the test. A fault may be injected around it. */
    default GenericKubernetesResource apply(Place object, Supplier<GenericKubernetesResource> request) {
        return request.get();
    }

    /** Runs a delete of the test. A fault may be injected around it. */
    default void delete(Place object, Supplier<List<StatusDetails>> request) {
        var _ = request.get();
    }

    /** Asked when a wait has lasted for its whole time: whether it shall go on for once more, now that something was done about it. */
    default boolean help() {
        return false;
    }

    /** What they were refused since the last call, and what would allow it; a sentence each. */
    default List<String> refusals() {
        return List.of();
    }

    /** Which of their rights no request has needed, each with the method that it comes from. */
    default List<String> unusedRights() {
        return List.of();
    }
}
