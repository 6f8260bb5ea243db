package io.davit.scheduler.cluster;

import io.davit.operator.runtime.match.Requests;
import java.util.HashMap;
import java.util.Map;

/**
 * A quantity per resource. The three common resources are fields, because a decision reads them from hundreds of nodes.
 */
final class Amounts {

    static final String PODS = "pods";

    private long cpu;
    private long memory;
    private long pods;
    private final Map<String, Long> others = new HashMap<>();

    long of(String resource) {
        return switch (resource) {
            case Requests.CPU -> cpu;
            case Requests.MEMORY -> memory;
            case PODS -> pods;
            default -> others.getOrDefault(resource, 0L);
        };
    }

    Amounts add(Map<String, Long> amounts) {
        amounts.forEach(this::change);
        return this;
    }

    void subtract(Map<String, Long> amounts) {
        amounts.forEach((resource, amount) -> change(resource, -amount));
    }

    Amounts copy() {
        Amounts copy = new Amounts().add(others);
        copy.cpu = cpu;
        copy.memory = memory;
        copy.pods = pods;
        return copy;
    }

    private void change(String resource, long by) {
        switch (resource) {
            case Requests.CPU -> cpu += by;
            case Requests.MEMORY -> memory += by;
            case PODS -> pods += by;
            default -> others.merge(resource, by, Long::sum);
        }
    }
}
