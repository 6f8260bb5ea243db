package io.davit.test.fault;

/**
 * An apply or a delete by the test itself.
 *
 * @param nth its number among equal writes, from 1
 * @param followsAnApply whether the test has applied the object before
 */
public record TestChange(Write write, int nth, boolean followsAnApply) {

    /** Stands for the end of the test method. */
    public static final TestChange END = new TestChange(new Write("end", "", "", "", null, Write.ANY_NAME), 1, false);

    public PlannedFault with(Fault fault) {
        return new PlannedFault(fault, write, nth);
    }
}
