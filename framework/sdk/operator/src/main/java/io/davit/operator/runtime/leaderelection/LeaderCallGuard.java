package io.davit.operator.runtime.leaderelection;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs work that has effects outside the cluster only while this replica leads. {@link LeaderWriteInterceptor} does the same for API requests. */
public final class LeaderCallGuard {

    private final BooleanSupplier isLeading;

    /** The threads that are in a call, and whether each was interrupted here. */
    private final Map<Thread, Boolean> interruptFlagsByCallThread = new HashMap<>();

    public LeaderCallGuard(BooleanSupplier isLeading) {
        this.isLeading = isLeading;
    }

    public boolean isLeading() {
        return isLeading.getAsBoolean();
    }

    /** @throws NotLeadingException if this replica does not lead, or lost the leadership during the call */
    public <T extends @Nullable Object> T callAsLeader(Callable<T> work) throws Exception {
        beginCall();
        T result;
        try {
            result = work.call();
        } catch (Throwable thrown) {
            if (endCall() && thrown instanceof Exception) {
                throw new NotLeadingException();
            }
            throw thrown;
        }
        if (endCall()) {
            throw new NotLeadingException();
        }
        return result;
    }

    /** Interrupts the calls that are running. */
    public synchronized void interruptAll() {
        interruptFlagsByCallThread.replaceAll((thread, before) -> true);
        interruptFlagsByCallThread.keySet().forEach(Thread::interrupt);
    }

    private synchronized void beginCall() {
        if (!isLeading.getAsBoolean()) {
            throw new NotLeadingException();
        }
        interruptFlagsByCallThread.put(Thread.currentThread(), false);
    }

    /** Ends the call, clears its interrupt, and returns whether this class interrupted it. */
    private synchronized boolean endCall() {
        boolean interrupted = Boolean.TRUE.equals(interruptFlagsByCallThread.remove(Thread.currentThread()));
        if (interrupted) {
            Thread.interrupted();
        }
        return interrupted;
    }
}
