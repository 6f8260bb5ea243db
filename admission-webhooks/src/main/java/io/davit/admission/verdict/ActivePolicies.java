package io.davit.admission.verdict;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Holds the policies in effect. A change replaces the whole set, so a review takes no lock and sees one version. */
public final class ActivePolicies {

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile PolicySet policies;

    public ActivePolicies(PolicySet policies) {
        this.policies = policies;
    }

    public PolicySet get() {
        return policies;
    }

    public void set(PolicySet changed) {
        policies = changed;
        listeners.forEach(Runnable::run);
    }

    public void onChange(Runnable listener) {
        listeners.add(listener);
    }
}
