package io.davit.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Marks a test in an {@link OperatorTest} class for fault injection. The test runs repeatedly, each time with a
 * different fault: the operators crash before or after a write or an external call, either of those fails or loses its
 * response, or a watch is delayed or closed. {@link #include} adds more kinds of faults.
 *
 * <pre>{@code
 * @ExploreFaults
 * void makesASchema(TestCluster cluster) {
 *     cluster.awaitReady(cluster.apply("schema.yaml"));
 * }
 * }</pre>
 *
 * <p>Every run must end in the same state as a run without a fault. The state consists of the objects that the
 * operators or the test wrote,
 * and of the beans that the test provides, which represent external systems. Each run starts in an empty namespace. Names
 * and values that
 * differ between two fault-free runs are treated as random: only their count is compared, and those that were equal
 * must stay equal.
 * Timestamps, UIDs, resource versions and Events are ignored.
 *
 * <p>A run also fails if it takes a destructive step that the fault-free runs lack, such as replacing a key in a Secret
 * or recreating a StatefulSet, even if it ends in the same state.
 *
 * <p>The exploration stops at the first fault that changes the result. These tests have the JUnit tag {@code
 * explore-faults}.
 *
 * <p>A process that survives a run is reused for the next one, and a run that fails in a reused process is repeated in
 * a new one. While a run with a fault waits and the operators are idle, the clock advances, so that delayed retries
 * run. The system property {@code davit.faults.only} selects {@link OptionalFault}s by name without an edit of the
 * test.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Tag("explore-faults")
@ExtendWith(FaultExtension.class)
@Execution(ExecutionMode.SAME_THREAD)
public @interface ExploreFaults {

    /** The faults to inject, named as in failure messages. Defaults to all. */
    String[] value() default {};

    /** Additional kinds of faults to inject. The test fails if one of them cannot occur in it. */
    OptionalFault[] include() default {};

    /**
     * Whether to inject faults at the operators' writes and external calls. If {@code false}, only the faults
     * that the other attributes select are injected.
     */
    boolean atWrites() default true;

    /**
     * Beans, by the type under which they are injected, at each of whose calls faults are also injected. This finds a
     * method that cannot resume between two calls, or that ignores an error. The test fails if no such bean is called.
     *
     * <p>A failing call throws an {@code IOException} or an {@code SQLException} if the method declares it, and
     * otherwise an {@code UncheckedIOException}. Calls from the test, from the bean itself and during startup get no
     * faults.
     */
    Class<?>[] atCallsOf() default {};

    /**
     * Fields to exclude from the comparison in all objects, including their subfields, such as {@code
     * status.storedBytes}.
     */
    String[] ignore() default {};

    /**
     * Kinds, such as {@code Job}, and fields of fakes, such as {@code FakeVault.sessions}, whose content the operators may
     * destroy and create again after a fault. Their final state is still compared.
     *
     * <p>Fakes are read between external calls, so a method that removes an entry and adds an equal one goes unnoticed.
     */
    String[] disposable() default {};

    /**
     * The time after which no further run starts, such as {@code 2m}. The faults are then tried in a fixed random order,
     * and those that remain are reported as one skipped run. Defaults to no limit.
     */
    String timeLimit() default "";
}
