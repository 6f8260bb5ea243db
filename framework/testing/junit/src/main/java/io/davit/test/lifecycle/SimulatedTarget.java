package io.davit.test.lifecycle;

import java.util.Optional;
import java.util.stream.Stream;

/** A target of a {@link Testbed.Program}. It consists of namespaces on the same API server, behind a network of its own. */
public enum SimulatedTarget {
    /** That of a fresh installation, and of every resource whose spec has no {@link #SPEC_FIELD}. */
    FIRST("remote", "target-"),
    SECOND("second", "second-");

    /** The field of the spec that names another target than the first. */
    static final String SPEC_FIELD = "region";

    private final String targetName;
    private final String prefix;

    SimulatedTarget(String targetName, String prefix) {
        this.targetName = targetName;
        this.prefix = prefix;
    }

    static Optional<SimulatedTarget> holding(String namespace) {
        return Stream.of(values()).filter(it -> namespace.startsWith(it.prefix)).findFirst();
    }

    static SimulatedTarget named(String name) {
        return name.equals(SECOND.targetName) ? SECOND : FIRST;
    }

    public String targetName() {
        return targetName;
    }

    public String prefix() {
        return prefix;
    }

    SimulatedTarget other() {
        return this == FIRST ? SECOND : FIRST;
    }

    @Override
    public String toString() {
        return "the target " + targetName;
    }
}
