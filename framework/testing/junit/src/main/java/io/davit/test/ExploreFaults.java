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
 * A test of an {@link OperatorTest} that runs again and again, each time with another fault: the operators die before or after one of their
 * writes, a write meets a conflict, its answer is lost, a watch is late, or ends. {@link #include} adds further faults.
 *
 * <pre>{@code
 * @ExploreFaults
 * void makesASchema(TestCluster cluster) {
 *     cluster.awaitReady(cluster.apply("schema.yaml"));
 * }
 * }</pre>
 *
 * <p>Every run has to end as one without a fault does: with the same objects that operators or the test wrote, and the same state of the beans
 * that the test provides, which stand for the world outside. Each run begins in a new namespace. Names and values that differ between two runs
 * without a fault are left to chance: only their number counts, and that equal ones stay equal. Times, uids, versions and Events do not count.
 *
 * <p>The first fault that makes a difference ends the exploration. These tests have the JUnit tag {@code explore-faults}.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Tag("explore-faults")
@ExtendWith(FaultExtension.class)
@Execution(ExecutionMode.SAME_THREAD)
public @interface ExploreFaults {

    /** The faults to try, as failures name them; by default all. */
    String[] value() default {};

    /** Further kinds of faults to try. The test fails if one of them cannot happen in it. */
    OptionalFault[] include() default {};

    /** Whether to try the faults at the operators' writes. With {@code false}, only the included and the named faults are tried. */
    boolean atWrites() default true;

    /** Fields that are not compared in any object, with all that is below them, such as {@code status.storedBytes}. */
    String[] ignore() default {};
}
