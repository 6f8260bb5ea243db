package io.davit.test;

import io.davit.operator.runtime.explain.Explanation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusDetails;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A test's view of the running operators. */
interface RunningOperators {

    /** The number of consecutive idle checks that suffices on a busy machine. */
    int DEFAULT_IDLE_CHECK_COUNT = 5;

    /** Returns whether the operators have seen all changes and are idle. */
    boolean isIdle();

    /** Returns the number of consecutive idle checks required before a test continues. */
    default int requiredIdleChecks() {
        return DEFAULT_IDLE_CHECK_COUNT;
    }

    /** Returns the error that keeps the operators from starting, if any. */
    Optional<String> startupProblem();

    /** Returns the explanation of the resource's last reconciliation, or empty if there was none. */
    Optional<Explanation> explain(ObjectRef resource);

    /** Says why the operators ignore the resources of a namespace, if they do. */
    default Optional<String> explainUnwatched(String namespace) {
        return Optional.empty();
    }

    void advanceClock(Duration by);

    default TestTargets targets() {
        return TestTargets.NONE;
    }

    /** Returns empty if the test cannot load saved resources. */
    default Optional<LoadedObjects> loadedObjects() {
        return Optional.empty();
    }

    /** Runs an apply of the test. A fault may be injected around it. */
    default GenericKubernetesResource apply(ObjectRef object, Supplier<GenericKubernetesResource> request) {
        return request.get();
    }

    /** Runs a delete of the test. A fault may be injected around it. */
    default void delete(ObjectRef object, Supplier<List<StatusDetails>> request) {
        var unused = request.get();
    }

    /** Returns the limit for one wait for an object. */
    default WaitLimit limitObjectWait(Duration timeout) {
        return WaitLimit.of(timeout);
    }

    /** Returns the limit for one wait until the operators are idle. */
    default WaitLimit limitIdleWait(Duration timeout) {
        return WaitLimit.of(timeout);
    }

    /** Returns a message for each request denied since the last call, with the rule that would allow it. */
    default List<String> describeDeniedRequests() {
        return List.of();
    }

    /** Returns the permissions that no request has used, each with the method that it was derived from. */
    default List<String> unusedPermissions() {
        return List.of();
    }
}
