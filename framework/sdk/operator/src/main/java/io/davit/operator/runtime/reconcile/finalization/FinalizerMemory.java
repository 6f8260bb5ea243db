package io.davit.operator.runtime.reconcile.finalization;

/** Whether this process has seen the operator's finalizer on one resource. Only its reconciliations use this class. */
public final class FinalizerMemory {
    private boolean seen;

    public void markPresent() {
        seen = true;
    }

    public boolean wasPresent() {
        return seen;
    }
}
