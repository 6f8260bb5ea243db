package io.davit.test.fault;

import java.util.List;

/** The names by which a test can select a fault. */
public final class FaultNames {

    private FaultNames() {}

    /** Returns the fault's description, its alias from earlier releases, and its seed. */
    public static List<String> of(PlannedFault planned) {
        return List.of(
                planned.toString(),
                planned.fault()
                        .describeOriginally(
                                planned.describeWrite(), planned.write().kind()),
                planned.seed());
    }
}
