package io.davit.operator.runtime.boot;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** The namespaces that operators watch when they start: {@code davit.operator.namespaces}, and those that a test adds. */
public final class WatchedNamespaces {

    private final Set<String> names;

    WatchedNamespaces(Set<String> configured) {
        this.names = new CopyOnWriteArraySet<>(configured);
    }

    /** Returns an empty set for all namespaces. */
    public Set<String> names() {
        return new LinkedHashSet<>(names);
    }

    /** Takes effect when the operators {@linkplain Operators#reconnect reconnect}. */
    public void add(String namespace) {
        names.add(namespace);
    }

    /** Undoes {@link #add}. */
    public void remove(String namespace) {
        names.remove(namespace);
    }
}
