package io.davit.test;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The cluster API for operator tests, with a default namespace.
 *
 * <p>An {@link OperatorTest} receives it as a method parameter or in an {@code @Autowired} field. Waits time out after
 * {@code davit.test.timeout} with an {@link AssertionError} that describes the actual state.
 */
public interface TestCluster {

    /**
     * Applies inline YAML, or a YAML file in the test class's package, such as {@code shop.yaml}. As with {@code
     * kubectl apply}, fields that an earlier call set and this one omits are removed.
     *
     * @return the first object
     */
    <T extends HasMetadata> T apply(String yaml);

    /**
     * Applies the object. Its status and server-set fields are omitted, so it may be a modified copy of one that was
     * read.
     */
    <T extends HasMetadata> T apply(T object);

    /**
     * Loads a file from {@code davit explain --save}, given as for {@link #apply(String)}, and waits until the operators
     * have reconciled it and are idle. The objects keep their namespaces, UIDs, generations, owners and status. Use
     * {@link #in} to read them.
     *
     * <p>They are removed when the test method returns, or by the next call. Until then, the cluster's own controllers and nodes
     * are stopped, so the test must not run in parallel with others. Neither timing nor external systems are reproduced.
     *
     * @return the saved resource, in the state in which the operators have left it
     * @throws UnsupportedOperationException in an external cluster, or with {@link ExploreFaults}
     */
    default <T extends HasMetadata> T load(String yaml) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot load saved resources");
    }

    /** Requests the object's deletion without waiting; see {@link #awaitDeleted}. Succeeds if it is already deleted. */
    void delete(HasMetadata object);

    /** Returns the object, which must exist. */
    <T extends HasMetadata> T get(Class<T> kind, String name);

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name);

    /**
     * Returns all objects of the kind in this namespace, or in the cluster for a cluster-scoped kind, sorted by name.
     */
    <T extends HasMetadata> List<T> list(Class<T> kind);

    /** Waits until the object's current generation is ready, and returns its latest state. */
    <T extends HasMetadata> T awaitReady(T object);

    /**
     * Waits until the object is not ready with the given reason, such as {@code Missing}.
     *
     * @return its {@code Ready} condition, whose message has the details
     */
    Condition awaitReason(HasMetadata object, String reason);

    /** Waits until the object exists. */
    default <T extends HasMetadata> T await(Class<T> kind, String name) {
        return await(kind, name, any -> true);
    }

    /**
     * Waits until the object exists and satisfies the predicate. An exception from the predicate, for example because
     * the status is still null, counts as false.
     */
    <T extends HasMetadata> T await(Class<T> kind, String name, Predicate<T> until);

    /** Waits until the object no longer exists. */
    void awaitDeleted(HasMetadata object);

    /** Waits until the operators have seen every change and are idle. */
    void awaitIdle();

    /**
     * Requires that a condition holds now and after every write, by any client, until the test method ends. A violation
     * fails the next wait or else the test, however briefly it lasted.
     *
     * <p>The condition is evaluated later, against the cluster's history, so it must depend only on its argument. An
     * exception from it counts as a violation.
     *
     * @param description names the invariant in the failure, such as {@code at most one member is down}
     */
    default void addInvariant(String description, Predicate<ClusterSnapshot> condition) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support invariants");
    }

    /**
     * Simulates a missing built-in controller: waits until the operators have created the object, then sets the status
     * of a ready Deployment, a complete Job or a running Pod. If the cluster has controllers, it waits for them
     * instead; if that cluster has no nodes, it reports the workload's pods as ready or succeeded meanwhile.
     */
    <T extends HasMetadata> T simulateReady(Class<T> kind, String name);

    /**
     * Advances the clock and runs whatever becomes due in the operators and, if the cluster runs in this JVM, in the
     * API server, controllers and simulated nodes. The clock never goes back, and later tests share it.
     *
     * <p>A reconcile in progress schedules its requeue from the advanced time. To avoid that, call {@link #awaitIdle}
     * first.
     */
    void advance(Duration by);

    /**
     * Returns the permissions that the operators have not used so far, such as {@code delete secrets (Schemas.login)}.
     * If the list is empty after all tests of a class, the chart grants no more than is needed. It omits those with
     * which Davit itself explains problems and paces rollouts.
     */
    List<String> unusedPermissions();

    /**
     * Returns a view of the same cluster with another default namespace. If the test has created that namespace with
     * {@link #apply}, the operators restart and serve it when the test applies the first of their resources there. They
     * do the same for a namespace that they have created themselves, whoever creates that resource.
     */
    TestCluster in(String namespace);

    /**
     * Returns a target of the operators. Its default namespace is the one that holds the objects of this one's resources.
     * On a target, the call has the same result as on the cluster from which that target was obtained.
     *
     * @throws IllegalArgumentException if the test has no such {@linkplain OperatorTest#targets target}
     */
    default TestTarget inTarget(String name) {
        throw new UnsupportedOperationException(getClass().getName() + " has no targets");
    }

    /** Returns the default namespace. */
    String namespace();
}
