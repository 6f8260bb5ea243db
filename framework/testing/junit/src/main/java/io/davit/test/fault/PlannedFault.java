package io.davit.test.fault;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The fault to inject in one run.
 *
 * @param nth the 1-based occurrence among equal writes
 */
public record PlannedFault(Fault fault, Write write, int nth) {

    /**
     * Returns all possible faults at an operator's writes and external calls, simplest first.
     *
     * @param first the writes of a fault-free run
     * @param second the writes of another one; names that occur in only one of them are random
     */
    public static List<PlannedFault> all(List<Write> first, List<Write> second) {
        Set<PlannedFault> all = new LinkedHashSet<>();
        for (Fault fault : Fault.values()) {
            List<Write> before = new ArrayList<>();
            for (Write created :
                    first.stream().filter(each -> each.supports(fault)).toList()) {
                Write write = second.contains(created) ? created : created.withAnyName();
                before.add(created);
                all.add(new PlannedFault(fault, write, (int)
                        before.stream().filter(write::isEquivalentTo).count()));
            }
        }
        return List.copyOf(all);
    }

    /** Returns the ID that selects this fault on the command line. It is the same in every run and on every machine. */
    public String seed() {
        return Integer.toUnsignedString(toString().hashCode());
    }

    /**
     * Returns the description by which tests select the fault, such as {@code the operator dies after 'apply Secret
     * login'}.
     */
    @Override
    public String toString() {
        return fault.describe(describeWrite(), write.kind());
    }

    private String describeWrite() {
        return (nth == 1 ? "" : "the " + ordinal() + " ") + "'" + write + "'";
    }

    private String ordinal() {
        boolean teen = nth % 100 / 10 == 1;
        return nth
                + switch (teen ? 0 : nth % 10) {
                    case 1 -> "st";
                    case 2 -> "nd";
                    case 3 -> "rd";
                    default -> "th";
                };
    }
}
