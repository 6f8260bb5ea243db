package io.davit.node.access;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;

/** What containers use at one moment. */
@FunctionalInterface
public interface Usage {

    /** Of a container that runs. */
    Amount of(Pod pod, Container container);

    /** Of the whole machine; empty where only pods use anything. */
    default Optional<Amount> ofNode() {
        return Optional.empty();
    }

    /** Processor time in billionths of a core, and memory in bytes. */
    record Amount(long nanoCores, long bytes) {

        public Amount plus(Amount other) {
            return new Amount(nanoCores + other.nanoCores, bytes + other.bytes);
        }
    }
}
