package io.davit.operator.runtime.reconcile.finalization;

/** Whether this process has seen what the deletion of one resource needs. Only its reconciliations use this class. */
public final class FinalizerMemory {
    private boolean seen;
    private boolean orphanMarkerSeen;

    public void markPresent() {
        seen = true;
    }

    public boolean wasPresent() {
        return seen;
    }

    public void markOrphanMarkerPresent() {
        orphanMarkerSeen = true;
    }

    public boolean wasOrphanMarkerPresent() {
        return orphanMarkerSeen;
    }
}
