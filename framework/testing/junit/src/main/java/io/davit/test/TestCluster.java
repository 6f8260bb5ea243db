package io.davit.test;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The cluster as a test of operators sees it, at home in one namespace.
 *
 * <p>An {@link OperatorTest} gets it as a parameter of its methods, or as a field with {@code @Autowired}. Waits end after
 * {@code davit.test.timeout} with an {@link AssertionError} that tells what was there instead.
 */
public interface TestCluster {

    /**
     * Applies YAML, or the YAML file of this name beside the test class, such as {@code shop.yaml}. Fields that an earlier call set and this
     * one does not are removed, as {@code kubectl apply} does.
     *
     * @return the first object
     */
    <T extends HasMetadata> T apply(String yaml);

    /** Applies the object. Its status and what the server sets are left out, so it may be a changed copy of one that was read. */
    <T extends HasMetadata> T apply(T object);

    /** Asks for the object's deletion; {@link #awaitGone} waits for it. It may be gone already. */
    void delete(HasMetadata object);

    /** The object, which must exist. */
    <T extends HasMetadata> T get(Class<T> kind, String name);

    <T extends HasMetadata> Optional<T> find(Class<T> kind, String name);

    /** All objects of the kind in this namespace, or in the cluster if the kind has no namespaces; sorted by name. */
    <T extends HasMetadata> List<T> list(Class<T> kind);

    /** Waits until the object is ready in its present generation, and returns it as it is then. */
    <T extends HasMetadata> T awaitReady(T object);

    /**
     * Waits until the object is not ready for this reason, such as {@code Missing}.
     *
     * @return its {@code Ready} condition, whose message tells more
     */
    Condition awaitReason(HasMetadata object, String reason);

    /** Waits until the object exists. */
    default <T extends HasMetadata> T await(Class<T> kind, String name) {
        return await(kind, name, any -> true);
    }

    /** Waits until the object exists and the condition holds. An exception, such as for a status that is not there yet, counts as no. */
    <T extends HasMetadata> T await(Class<T> kind, String name, Predicate<T> until);

    /** Waits until the object does not exist any more. */
    void awaitGone(HasMetadata object);

    /** Waits until the operators have seen every change and have nothing more to do. */
    void awaitQuiet();

    /**
     * Plays the controller that an API layer alone lacks: waits until the operators have made the object, and sets the status of a ready
     * Deployment, a complete Job, a running Pod. In a cluster with controllers it waits for theirs; if that cluster has no
     * nodes, it reports the pods of the workload as ready or succeeded meanwhile.
     */
    <T extends HasMetadata> T pretendReady(Class<T> kind, String name);

    /**
     * Moves the time on, and lets happen what is due by then: in operators, and, where the cluster runs in this JVM, in the API layer,
     * controllers and simulated nodes too. It never goes back, and the tests that follow share it.
     */
    void advance(Duration by);

    /**
     * The rights that the operators have and have not needed so far, such as {@code delete secrets (Schemas.login)}. After all tests of a class, an
     * empty list proves that its chart grants no more than is needed.
     */
    List<String> unusedRights();

    /** The same cluster, at home in another namespace. */
    TestCluster in(String namespace);

    /** The name of this namespace. */
    String namespace();
}
