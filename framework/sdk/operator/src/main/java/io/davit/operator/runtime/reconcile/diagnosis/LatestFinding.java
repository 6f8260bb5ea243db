package io.davit.operator.runtime.reconcile.diagnosis;

import io.davit.operator.runtime.reconcile.diagnosis.PodInspector.Finding;

/** Passes the finding about one generation of an object from the looks at its pods to the reconciliations. */
final class LatestFinding {
    private Finding finding;
    private boolean looking;

    LatestFinding(Finding initial) {
        this.finding = initial;
    }

    /** Returns false if a look is already queued or running. */
    synchronized boolean beginLook() {
        boolean idle = !looking;
        looking = true;
        return idle;
    }

    /** Returns whether the finding has changed. */
    synchronized boolean endLook(Finding latest) {
        boolean changed = !latest.equals(finding);
        finding = latest;
        looking = false;
        return changed;
    }

    synchronized Finding get() {
        return finding;
    }
}
